import { describe, expect, it } from 'vitest';
import { fieldsOf, mistakesIn, pasted, started, stopped, typed } from '../../../../test/scenarios/typed-start';
import { currentScene } from '../../../state/player/story/told-run';

describe('a typed start of Paxos', () => {
  it.each(['3:x', '3: x', '3 : x', '(3, x)', '⟨3,"x"⟩', '３：ｘ'])('reads the proposal %s', (proposal) => {
    expect(fieldsOf(typed(pasted('paxos', `A5 ${proposal}`), 'A1', 'promised', '4'))).toMatchObject({
      acceptors: '5',
      disks: { A1: { promised: '4' }, A5: { promised: '3', accepted: { ballot: '3', value: 'x' } } },
    });
  });

  it('takes no value for a remark, and no name for a heading', () => {
    expect(fieldsOf(pasted('paxos', 'Athens: (3, down)\nB: 2:dead\nC: -'))).toEqual(
      fieldsOf(pasted('paxos', '3:"down"\n2:"dead"')),
    );
  });

  it('reads acceptors that are described in words', () => {
    const rows = 'Acceptor 1: none\nAcceptor 2: accepted (7, red)\nAcceptor 3: promised 9, accepted (4, blue) (late)';
    expect(fieldsOf(pasted('paxos', rows))).toEqual(
      fieldsOf(typed(pasted('paxos', '-\n7:red\n4:blue'), 'A3', 'promised', '9')),
    );
  });

  it('takes no value for a label', () => {
    const { accepted } = fieldsOf(pasted('multi-paxos', '1:log 1:id=5 1:state=on')).disks.S1;
    expect(Object.values(accepted).map(({ value }) => value)).toEqual(['log', 'id=5', 'state=on']);
  });

  it('has a proposal or a gap in each slot', () => {
    expect(fieldsOf(pasted('multi-paxos', '1:X - 2:"a, b"')).disks.S1.accepted).toEqual({
      1: { ballot: '1', value: 'X' },
      3: { ballot: '2', value: 'a, b' },
    });
  });

  it('opens with the whole cluster, also if a server is stopped', () => {
    expect(currentScene(started(stopped(pasted('multi-paxos'), 'S2'))).claim.kind).toBe('multi');
  });

  it('names the slot of a ballot without a value, or with a second one', () => {
    expect(mistakesIn(pasted('multi-paxos', '1:x 2:y\n1 2:z'))).toEqual([
      'S2 1 paxos.board.proposal',
      'S2 2 paxos.scenario.oneValue',
    ]);
  });
});
