import { describe, expect, it } from 'vitest';
import { type ProcessId, processId } from '../../../engine/kernel/ids';
import { alone } from '../../shared/test/alone';
import { paxosCommit } from '../model/commit/protocol';
import type { Value, Votes } from '../model/commit/state';
import { begun } from './commit-fixture';

const { config } = begun({ participants: 2 }).setup;
const [coordinator, a1, a2] = config.leaders as readonly [ProcessId, ProcessId, ProcessId];
const votesOf = (ballot: number, value: Value): Votes => config.participants.map(() => ({ ballot, value }));

it('an acceptor that has accepted a ballot refuses older ones', () => {
  const acceptor = alone(paxosCommit, { self: a1, kind: 'acceptor', config });
  acceptor.hear(coordinator, { type: 'Accept', ballot: 5, values: ['prepared', 'prepared'] });
  acceptor.hear(a2, { type: 'Accept', ballot: 3, values: ['aborted', 'aborted'] });
  acceptor.save();
  expect(acceptor.state().context.stable.votes).toEqual(votesOf(5, 'prepared'));
  expect(acceptor.sent()).toContainEqual([a2, { type: 'Refused', ballot: 3, promised: 5 }]);
});

it('a payer that forgets its transfer in a crash has told nobody', () => {
  const payer = alone(paxosCommit, { self: processId(1), kind: 'participant', config });
  payer.ask({ type: 'transfer', amount: 10 });
  expect(payer.sent()).toEqual([]);
  payer.restart();
  payer.ask({ type: 'transfer', amount: 20 });
  payer.save();
  expect(payer.sent()).toContainEqual([coordinator, { type: 'BeginCommit', amount: 20 }]);
});

describe('a leader of Paxos Commit', () => {
  /** The coordinator, after a participant has asked it to finish. */
  function leading() {
    const leader = alone(paxosCommit, { self: coordinator, kind: 'coordinator', config });
    leader.hear(1, { type: 'Finish' });
    leader.save();
    return { leader, ballot: leader.state().context.ballot };
  }

  it('counts only the promises for its current ballot', () => {
    const { leader, ballot } = leading();
    leader.ring('retry');
    leader.save();
    const next = leader.state().context.ballot;
    const promise = (from: ProcessId, to: number) =>
      leader.hear(from, { type: 'Promise', ballot: to, votes: [null, null] });
    for (const from of [a1, a2]) promise(from, ballot);
    expect(leader.sent().filter(([, { type }]) => type === 'Accept')).toEqual([]);
    for (const from of [a1, a2]) promise(from, next);
    expect(leader.sent()[0]?.[1]).toMatchObject({ type: 'Accept', ballot: next });
  });

  it('never uses a ballot again after a crash', () => {
    const { leader, ballot } = leading();
    leader.restart();
    leader.hear(1, { type: 'Finish' });
    expect(leader.state().context.ballot).toBeGreaterThan(ballot);
  });

  it('keeps the newest report of an acceptor if an older one arrives late', () => {
    const { leader, ballot } = leading();
    leader.sent();
    leader.hear(a1, { type: 'Accepted', ballot, votes: votesOf(ballot, 'prepared') });
    leader.hear(a1, { type: 'Accepted', ballot: 0, votes: [{ ballot: 0, value: 'prepared' }, null] });
    leader.hear(a2, { type: 'Accepted', ballot, votes: votesOf(ballot, 'prepared') });
    expect(leader.sent()[0]?.[1]).toEqual({ type: 'Commit' });
  });
});
