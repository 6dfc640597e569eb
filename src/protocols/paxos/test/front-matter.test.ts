import { describe, expect, it } from 'vitest';
import { perform } from '../../../engine/scenario/play';
import { writeFacts } from '../../../engine/trace-formats/write-facts';
import { scriptOf } from '../../shared/test/script';
import { entries } from '../entries';
import { explanations } from '../explain';
import type { PaxosConfig } from '../model/state';

/** The facts after a scenario in which every expectation holds. Its setup must survive being written and read. */
function factsOf(protocol: string, setup: string, ...commands: readonly string[]) {
  const script = scriptOf(['---', `protocol: ${protocol}`, setup, '---', ...commands].join('\n'), entries);
  const { trace, refused, unreached, failedExpectations, brokenInvariants } = perform(script);
  const failed = failedExpectations.map(({ command }) => command.text);
  expect([refused, unreached, failed, brokenInvariants]).toEqual([null, null, [], []]);
  const { dialect } = script.entry;
  expect(dialect.readSetup(dialect.writeSetup(trace.setup))).toEqual({ ok: true, value: trace.setup });
  return JSON.parse(writeFacts(trace, script.entry));
}
const vote = (ballot: number, value: string): string => `{accepted: {ballot: ${ballot}, value: ${value}}}`;

describe('the disks at the start', () => {
  it.each(['paxos', 'fast-paxos'])('can have a value that is chosen already: %s', (protocol) => {
    const facts = factsOf(protocol, `acceptors: 3\ndisks: {A1: ${vote(3, 'x')}, A2: ${vote(3, 'x')}}`);
    expect(facts.chosen).toMatchObject({ ballot: 3, value: 'x' });
  });

  it.each(['paxos', 'multi-paxos', 'fast-paxos'])('cannot have two values in one classic ballot: %s', (protocol) => {
    const setup = `acceptors: 3\ndisks: {A1: ${vote(3, 'x')}, A2: ${vote(3, 'y')}}`;
    expect(() => factsOf(protocol, setup)).toThrow('oneValue');
  });

  it.each(['paxos', 'multi-paxos', 'fast-paxos'])('can leave out the promises behind a vote: %s', (protocol) => {
    const setup = 'acceptors: 3\ndisks: {A1: {promised: 5, accepted: {ballot: 3, value: x}}}';
    factsOf(protocol, setup, 'run 1s', 'P1 propose y', 'run 5s');
  });

  it('can have two values in a fast ballot', () => {
    factsOf('fast-paxos', `disks: {A1: ${vote(1, 'x')}, A2: ${vote(1, 'y')}}`);
  });

  it('count for the invariants', () => {
    const setup = `disks: {A1: ${vote(1, 'x')}, A2: ${vote(1, 'x')}}\nrules: {takes-newest-value: off}`;
    const broken = ['one-value-chosen', 'later-ballots-agree'].map((id) => `expect invariant ${id} broken`);
    factsOf('paxos', setup, 'run 1ms', 'P2 propose y', 'run settled', ...broken);
  });

  it('can have a vote in ballot 0, and null for no vote', () => {
    const setup = `disks: {A1: ${vote(0, 'x')}, A2: {promised: 0, accepted: null}}`;
    factsOf('paxos', setup, 'run 1ms', 'crash A3', 'P1 propose y', 'run settled', 'expect chosen x');
  });
});

describe('multi-paxos', () => {
  const named = (facts: { readonly servers: readonly { readonly name: string }[] }, name: string) =>
    facts.servers.find((each) => each.name === name);

  it('has processes with one role, and a proposer takes the lead for its client', () => {
    const commands = ['run 1ms', 'P1 propose x', 'P1 propose y', 'run until slot 2 y', 'run settled'];
    const facts = factsOf('multi-paxos', 'acceptors: 3\nproposers: 2\nlearners: 1', ...commands);
    expect(facts.chosen).toEqual({ 1: 'x', 2: 'y' });
    expect(named(facts, 'P1')).toMatchObject({ ballot: 1, phase: 'leading' });
    expect(named(facts, 'A1')).toMatchObject({ promised: 1, accepted: { 2: { ballot: 1, value: 'y' } } });
    expect(named(facts, 'L1')).toMatchObject({ accepted: {}, learned: { 1: 'x', 2: 'y' } });
  });

  it('counts only acceptors, in both phases', () => {
    const lead = ['run 1ms', 'P1 propose x', 'run settled', 'crash A2 A3', 'P1 propose y', 'run 1s'];
    const checks = ['expect request 2 pending', 'expect slot 2 nothing', 'crash P1', 'run 2s', 'expect no leader'];
    factsOf('multi-paxos', 'acceptors: 3', ...lead, ...checks);
  });

  it('lets only proposers lead', () => {
    factsOf('multi-paxos', 'acceptors: 3', 'run 1ms', 'crash P1 P2', 'run 2s', 'expect no leader');
  });

  it('sends the client of a proposer away if another one takes the lead first', () => {
    const commands = ['run 1ms', 'P2 propose y', 'run 1ms', 'P1 propose x', 'run settled'];
    const checks = ['expect request 2 error NOTLEADER', 'expect slot 1 y'];
    factsOf('multi-paxos', 'acceptors: 3\ntiming: {latency: 5ms, disk: 1ms}', ...commands, ...checks);
  });

  it('finishes the votes on the disks', () => {
    const disks = `disks: {A1: ${vote(3, 'x')}, A2: {promised: 5, accepted: {3: {ballot: 4, value: y}}}}`;
    const commands = ['run 1ms', 'crash A3', 'run settled', 'leader propose z', 'run settled'];
    expect(factsOf('multi-paxos', `acceptors: 3\n${disks}`, ...commands).chosen).toEqual({
      ...{ 1: 'x', 2: '-', 3: 'y', 4: 'z' },
    });
  });

  it('counts the votes on the disks for the invariants', () => {
    const setup = `disks: {S1: ${vote(1, 'x')}, S2: ${vote(1, 'x')}}\nrules: {finishes-votes: off}`;
    factsOf('multi-paxos', setup, 'run settled', 'expect invariant one-value-a-slot broken');
  });

  it('takes separate roles from the form only if it has proposers', () => {
    const answers = 'servers: 3\nacceptors: 3\nlearners: 1\nproposers:';
    expect(factsOf('multi-paxos', `${answers} 0`).servers).toHaveLength(3);
    expect(factsOf('multi-paxos', `${answers} 2`).servers).toHaveLength(6);
  });

  it('shows quorums that do not meet as the user wrote them', () => {
    expect(() => factsOf('multi-paxos', 'quorums: {promise: 2, accept: 1}')).toThrow('{promise: 2, accept: 1}');
  });

  it('has flexible quorums, and refuses those that do not meet', () => {
    const commands = ['run 1ms', 'timer S1 silence in 0ms', 'run settled', 'crash S2 S3', 'S1 propose x', 'run 20ms'];
    factsOf('multi-paxos', 'quorums: {promise: 3, accept: 1}', ...commands, 'expect request 1 ok');
    expect(() => factsOf('multi-paxos', 'quorums: {promise: 2, accept: 1}')).toThrow('quorumsMeet');
  });
});

describe('paxos-commit', () => {
  it('has the acceptors, promises and facts of Paxos', () => {
    const setup = 'acceptors: 5\nparticipants: 2\ndisks: {A1: {promised: 7}}';
    const { processes } = factsOf('paxos-commit', setup, 'run settled', 'P1 transfer 1', 'run settled');
    expect(processes).toHaveLength(8);
    expect(processes[0]).toMatchObject({ name: 'C', phase: 'decided' });
    expect(processes[1]).toMatchObject({ name: 'P1', learned: processes[1].outcome });
    expect(processes[3].promised).toBeGreaterThan(7);
    expect(processes[4].accepted.P1).toMatchObject({ value: 'prepared' });
  });

  // C crashes once all have voted. Then two acceptors of six crash, and the others try to finish.
  it.each([
    ['majority', 'A5 A6', 'committed'],
    ['{promise: 5, accept: 2}', 'A5 A6', 'prepared'],
    ['grid', 'A4 A6', 'committed'],
    ['grid', 'A5 A6', 'prepared'],
  ])('with the quorums %s and without %s, leaves P2 %s', (quorums, dead, state) => {
    const setup = `acceptors: 6\nparticipants: 2\nquorums: ${quorums}`;
    const commands = ['run settled', 'P1 transfer 1', 'run until P2 sends Vote', `crash C ${dead}`, 'run 5s'];
    expect(factsOf('paxos-commit', setup, ...commands).processes[2]).toMatchObject({ name: 'P2', state });
  });
});

describe.each(['paxos', 'multi-paxos', 'paxos-commit'] as const)('the cluster form of %s', (id) => {
  const fields = explanations[id].form.groups.flatMap((group) => group.fields);
  const field = fields.find(({ path }) => path.join() === 'quorums');
  const { dialect } = scriptOf(`---\nprotocol: ${id}\n---\n`, entries).entry;
  const quorumsOf = (quorums: string, rules = {}) => {
    const read = dialect.readSetup({ acceptors: '6', quorums, rules });
    if (!read.ok) return read.problems[0]?.expected;
    // The form of a comparison shows the choice of a run only if its name is written.
    expect(dialect.writeSetup(read.value).quorums).toBe(quorums);
    return (read.value.config as PaxosConfig).quorums;
  };

  it('offers majority, flexible and grid quorums, and refuses those that do not meet', () => {
    expect(field?.kind === 'choice' && field.choices.map(({ word }) => quorumsOf(word))).toEqual([
      ...[
        { type: 'majority' },
        { type: 'sizes', promise: 4, accept: 3 },
        { type: 'grid', columns: 2 },
        'paxos.scenario.quorumsMeet',
      ],
    ]);
  });

  it('has a switch that allows them', () => {
    expect(fields.map(({ path }) => path.join())).toContain('rules,quorums-meet');
    expect(quorumsOf('small', { 'quorums-meet': 'off' })).toEqual({ type: 'sizes', promise: 3, accept: 3 });
  });
});
