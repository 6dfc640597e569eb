import { describe, expect, it } from 'vitest';
import type { RequestId } from '../../../engine/kernel/ids';
import { processId } from '../../../engine/kernel/ids';
import { toArray } from '../../../engine/kernel/vector';
import { perform } from '../../../engine/scenario/play';
import { alone } from '../../shared/test/alone';
import { scriptOf } from '../../shared/test/script';
import { fastPaxosEntry } from '../entries';
import { fastPaxos } from '../model/fast/protocol';
import { multiPaxos } from '../model/multi/protocol';
import { votesFrom } from '../model/multi/slots';
import type { MultiConfig } from '../model/multi/state';
import { paxos } from '../model/protocol';
import type { Proposal } from '../model/state';
import { begun } from './fast-fixture';
import { setupOf } from './setup-fixture';

// These mistakes need a rare order of events, so random runs do not find them.

describe('a proposer', () => {
  /** It wants z, and has sent ballot 1 to the acceptors 2, 3 and 4. */
  const preparing = () => {
    const { config } = setupOf([1, 3, 0]);
    const proposer = alone(paxos, { self: processId(1), kind: 'proposer', config });
    proposer.ask({ type: 'propose', value: 'z' });
    return proposer;
  };
  const promise = (ballot: number, accepted: Proposal | null = null) =>
    ({ type: 'Promise', ballot, accepted }) as const;

  it('sends a ballot only once it is on disk, so that it never uses it again', () => {
    const proposer = preparing();
    expect(proposer.sent()).toEqual([]);
    proposer.save();
    expect(proposer.sent()).toHaveLength(3);
    proposer.restart();
    proposer.ask({ type: 'propose', value: 'y' });
    proposer.save();
    expect(proposer.sent()[0]).toEqual([2, { type: 'Prepare', ballot: 2 }]);
  });

  const old = { ballot: 1, value: 'x' };
  const newer = { ballot: 2, value: 'y' };
  it.each([[[old, newer]], [[newer, old]]])(
    'takes the value of the newest ballot, in any order of the reports',
    (reports) => {
      const proposer = preparing();
      proposer.hear(2, { type: 'Refused', ballot: 1, promised: 2 });
      proposer.ring('retry');
      proposer.save();
      proposer.sent();
      for (const [i, accepted] of reports.entries()) proposer.hear(2 + i, promise(3, accepted));
      expect(proposer.sent()[0]).toEqual([2, { type: 'Accept', ballot: 3, value: 'y' }]);
    },
  );

  it('does not count answers to an older ballot', () => {
    const proposer = preparing();
    proposer.ring('retry');
    proposer.save();
    for (const acceptor of [2, 3]) proposer.hear(acceptor, promise(1));
    expect(proposer.state().places.proposer).toBe('preparing');
    for (const acceptor of [2, 3]) proposer.hear(acceptor, promise(2));
    for (const acceptor of [2, 3]) proposer.hear(acceptor, { type: 'Accepted', ballot: 1, value: 'z' });
    expect(proposer.state().places.proposer).toBe('proposing');
    for (const acceptor of [2, 3]) proposer.hear(acceptor, { type: 'Accepted', ballot: 2, value: 'z' });
    expect(proposer.state().places.proposer).toBe('done');
  });
});

it('a learner does not add up acceptors of two ballots', () => {
  const learner = alone(paxos, { self: processId(5), kind: 'learner', config: setupOf([1, 3, 1]).config });
  learner.hear(2, { type: 'Accepted', ballot: 1, value: 'x' });
  learner.hear(3, { type: 'Accepted', ballot: 2, value: 'x' });
  expect(learner.state().context.learned).toBeNull();
  learner.hear(4, { type: 'Accepted', ballot: 2, value: 'x' });
  expect(learner.state().context.learned).toBe('x');
});

describe('a server of multi-paxos', () => {
  const servers = [1, 2, 3].map(processId);
  const config: MultiConfig = {
    ...{ servers, proposers: servers, acceptors: servers },
    ...{ quorums: { type: 'majority' }, prepares: 'once', heartbeat: 50, patience: [150, 300] },
  };
  const started = () => alone(multiPaxos, { self: processId(1), kind: 'server', config });

  it('answers only once the answer is on disk', () => {
    const server = started();
    server.hear(2, { type: 'Prepare', ballot: 2, open: 1 });
    expect(server.sent()).toEqual([]);
    server.save();
    expect(server.sent()).toEqual([[2, { type: 'Promise', ballot: 2, open: 1, votes: [] }]]);
    server.hear(2, { type: 'Accept', ballot: 2, slot: 1, value: 'x', open: 1 });
    expect(server.sent()).toEqual([]);
    server.save();
    expect(server.sent()).toEqual([[2, { type: 'Accepted', ballot: 2, slot: 1, open: 1 }]]);
  });

  it('does not refuse a message that comes twice, because its sender would step down', () => {
    const server = started();
    for (let i = 0; i < 2; i++) server.hear(2, { type: 'Prepare', ballot: 2, open: 1 });
    server.save();
    expect(server.sent().map(([, { type }]) => type)).toEqual(['Promise']);
  });

  it('remembers that a slot is chosen when an old message arrives again', () => {
    const server = started();
    const accept = { type: 'Accept', ballot: 2, slot: 1, value: 'x', open: 1 } as const;
    server.hear(2, accept);
    server.hear(2, { type: 'Heartbeat', ballot: 2, open: 2 });
    server.hear(2, accept);
    expect(votesFrom(server.state().context.stable.slots, 1)).toMatchObject([{ value: 'x', chosen: true }]);
  });

  it('sends a ballot only once it is on disk, so that it never uses it again', () => {
    const server = started();
    server.ring('silence');
    expect(server.sent()).toEqual([]);
    server.save();
    expect(server.sent()).toHaveLength(2);
    server.restart();
    server.ring('silence');
    server.save();
    expect(server.sent()[0]).toEqual([2, { type: 'Prepare', ballot: 4, open: 1 }]);
  });

  it.each([
    [1, null],
    [2, 'LOST'],
  ])('answers request 1 if the next leader gets request %i chosen', (id, error) => {
    const server = started();
    server.ring('silence');
    server.save();
    server.hear(3, { type: 'Promise', ballot: 1, open: 1, votes: [] });
    server.ask({ type: 'propose', value: 'a' });
    server.hear(2, { type: 'Accept', ballot: 2, slot: 1, value: 'a', request: id as RequestId, open: 1 });
    expect(server.answers()).toEqual([]);
    server.hear(2, { type: 'Heartbeat', ballot: 2, open: 2 });
    expect(server.answers()).toMatchObject([{ error }]);
  });
});

describe('the coordinator of fast-paxos', () => {
  it('never uses the ballot of a repair again after a crash', () => {
    const collide = [
      'run settled',
      'P1 propose x',
      'delay Propose P1 -> A3 by 2ms',
      'P2 propose y',
      'run until collided',
    ];
    const restart = ['restart P1', 'run 1ms', 'P1 propose z', 'timer P1 retry in 0ms', 'run 1ms'];
    const setup = '---\nprotocol: fast-paxos\nacceptors: 3\ntiming: {latency: 5ms, disk: 1ms}\n---\n';
    const { trace } = perform(scriptOf(`${setup}${[...collide, ...restart].join('\n')}\n`, [fastPaxosEntry]));
    const ballots = toArray(trace.milestones).flatMap(({ milestone, facts }) =>
      milestone === 'prepared' || milestone === 'proposed' ? [facts.ballot] : [],
    );
    expect(ballots).toEqual([1, 2, 3]);
  });

  it('repairs only its own ballot', () => {
    const { config } = begun({ acceptors: 3 }).setup;
    const other = alone(fastPaxos, { self: config.proposers[1] ?? processId(0), kind: 'proposer', config });
    for (const [i, value] of ['x', 'y', 'z'].entries())
      other.hear(config.acceptors[i] ?? 0, { type: 'Accepted', ballot: 1, value });
    expect(other.sent()).toEqual([]);
  });
});
