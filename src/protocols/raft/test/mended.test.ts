import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { last, toArray } from '../../../engine/kernel/vector';
import { perform } from '../../../engine/scenario/play';
import { tell } from '../../../engine/story/telling';
import { scriptOf } from '../../shared/test/script';
import { raftEntry } from '../entries';
import { story } from '../explain/story/story';
import { tallies } from '../explain/story/tallies';
import { earlierBehaviours } from '../model/earlier-behaviours';
import { played } from './played';
import { toldRun } from './story/told-run';
import { serverAs, serverWith } from './vectors/server';

const textOf = (id: string): string => readFileSync(new URL(`mended/${id}.txt`, import.meta.url), 'utf8');
/** The scenario up to a command, which must be there. */
const upTo = (id: string, command: string): string => textOf(id).split(command)[0] + command;
const reasonsIn = (text: string) => toArray(tell(played(text), story).scenes).map(({ claim }) => claim.because);

describe.each(earlierBehaviours.map(({ id }) => id))('the scenario %s', (id) => {
  it('passes, and its story is true', () => expect(toldRun(played(textOf(id))).problems).toEqual([]));

  it('fails with that earlier behaviour alone', () => {
    const script = scriptOf(textOf(id), [raftEntry]);
    const setup = { ...script.setup, earlierEngine: { revision: 2, behaviours: [id] } };
    expect(perform({ ...script, setup }).failedExpectations).not.toEqual([]);
  });
});

describe('a server that grants leases', () => {
  const leases = { reads: 'lease', checkQuorum: true } as const;

  it.each(['RequestVote', 'PreVote'] as const)('ignores %s after a start, until a lease would have ended', (type) => {
    const server = serverWith({ ...leases, term: 1 });
    const atOnce = server.grants(type, 3, 2, [0, 0]);
    server.ring('leaderSilent');
    expect([atOnce, server.grants(type, 3, 2, [0, 0])]).toEqual([false, true]);
  });

  it('votes at once at its first start, and without leases', () => {
    const starts = [leases, { checkQuorum: true, term: 1 }, { reads: 'lease', term: 1 } as const];
    expect(starts.map((start) => serverWith(start).grants('RequestVote', 3, 2, [0, 0]))).toEqual([true, true, true]);
  });

  it('refuses entries only once its disk has the term of their leader', () => {
    const { plain } = serverWith(leases);
    const previous = { index: 1, term: 1 };
    plain.hear(2, { type: 'AppendEntries', term: 2, previous, entries: [], commitIndex: 0, round: 1 });
    const early = plain.sent();
    plain.save();
    expect([early, plain.sent()]).toMatchObject([[], [[2, { type: 'Refused' }]]]);
  });

  it('is free again once its own leader campaigns', () => {
    const server = serverWith(leases);
    server.append([0, 0], [], 0, 1);
    expect([2, 3].map((from) => server.grants('RequestVote', from, from, [0, 0]))).toEqual([true, true]);
  });

  it('is named by the story and by the count of the votes', () => {
    const text = upTo('restart-forgets-lease', 'run campaigned S3\nrun 20ms');
    expect(reasonsIn(text).map((because) => because?.id)).toContain('raft.story.because.waitsForLease');
    expect(JSON.stringify(tallies(played(text).head.world))).toContain('raft.story.why.lease');
  });
});

it('blames the pause of a leader for an old value', () => {
  const commands = 'pause S1\nrun until leaderElected\nleader set x new\nrun 30ms\nisolate S1\nresume S1\nS1 get x';
  const trace = played(`${upTo('restart-forgets-lease', 'S1 set x old\nrun 100ms')}\n${commands}`);
  expect(last(trace.violations)?.invariant).toBe('fresh-reads');
  expect(story.claims(trace)[0]?.because).toEqual({ id: 'raft.story.because.old.lease', values: { clock: 'paused' } });
});

describe.each([
  ['Vote', { servers: 5 }, 'leader'],
  ['PreVoteReply', { servers: 5, preVote: true }, 'candidate'],
] as const)('a refusal by %s', (type, start, won) => {
  it.each([
    ['after', [true, false]],
    ['before', [false, true]],
  ])('does not matter %s the Yes of the same server', (_, answers) => {
    const server = serverAs('candidate', start);
    const answer = (from: number, granted: boolean) =>
      server.hear(from, { type, term: granted ? 1 : server.standing().term, granted });
    for (const granted of answers) answer(2, granted);
    answer(3, true);
    expect(server.role()).toBe(won);
  });
});

it.each([
  ['', true],
  ['S2 set k 0\nrun 20ms\n', false],
])('says that a handover ends, and whether the heir was asked, after %j', (before, hasAsked) => {
  const text = upTo('transfer-to-self-ignored', 'S2 transfer S2').replace('S2 transfer S5', `${before}S2 transfer S5`);
  const values = { name: 'S2', to: 'S5', hasAsked };
  expect(reasonsIn(text).at(-1)).toEqual({ id: 'raft.story.because.withdrawn', values });
});
