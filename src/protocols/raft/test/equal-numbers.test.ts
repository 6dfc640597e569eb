import { describe, expect, it } from 'vitest';
import { createTranslator } from '../../../engine/i18n/translator';
import { toArray } from '../../../engine/kernel/vector';
import { tell } from '../../../engine/story/telling';
import { raftEntry } from '../entries';
import { played } from './played';

/** S5 leads term 1. Then a majority loses its disks and elects S2, also in term 1. */
const twoLeaders = (servers = 7): string => `---
protocol: raft
servers: ${servers}
---
run settled
S5 set x 1
run 40ms
isolate S5
wipe S2 S3 S4 S6
start S2 S3 S4 S6
timer S2 electionTimeout in 0ms
run leaderElected
run 30ms
`;

describe('two leaders of one term', () => {
  it('create different entries with equal numbers, and the auditor distinguishes them', () => {
    const trace = played(`${twoLeaders()}S2 set x 9
run 40ms
expect invariant log-matching broken
expect invariant state-machine-safety broken
expect invariant leader-completeness holds
S2 get x
run 40ms
expect invariant fresh-reads holds
heal
run 40ms
timer S7 electionTimeout in 0ms
run 60ms
expect invariant leader-completeness broken
S7 get x
run 60ms
expect S7 value x 1
expect invariant fresh-reads broken`);
    const t = createTranslator('en');
    const said = toArray(tell(trace, raftEntry.story).scenes).map(({ claim }) => t(claim.says.id, claim.says.values));
    expect(said).toEqual(
      expect.arrayContaining([
        'Two different entries have index 2 and term 1.',
        'x = 1 was committed, but has been replaced.',
        'x = 9 was committed, but S7 leads without it.',
      ]),
    );
  });

  it('are not mixed up: the page follows the one that reaches a majority', () => {
    const trace = played(`---
protocol: raft
servers: 5
---
run 1ms
timer S1 electionTimeout in 0ms
run settled
isolate S1
wipe S3 S4 S5
start S3 S4 S5
timer S5 electionTimeout in 0ms
run leaderElected
run 30ms
S5 set x 9
run 40ms
S5 set y 9
run 40ms
expect leader S5`);
    const [last, ending] = toArray(tell(trace, raftEntry.story).scenes).slice(-2);
    expect(ending?.claim.kind).toBe('waiting');
    expect(last?.claim.says).toMatchObject({ id: 'raft.story.claim.committed', values: { entry: 'y = 9' } });
  });

  it('break nothing else as long as their entries are equal', () => {
    played(`${twoLeaders()}expect invariant log-matching holds\nexpect invariant state-machine-safety holds`);
  });
});

describe('a read', () => {
  const start = '---\nprotocol: raft\nservers: 7\nrules: {newer-log-wins: off}\n---\nrun 1ms\n';
  const lost = `${start}timer S1 electionTimeout in 0ms
run until S1 leader
run settled
isolate S7
S1 set x 1
run 40ms
expect request 1 ok
heal
timer S7 electionTimeout in 0ms
run until S7 leader
run 100ms
`;

  it('must see a confirmed write, not only an entry in its place', () => {
    played(`${lost}S7 get x\nrun 100ms\nexpect request 2 ok\nexpect invariant fresh-reads broken`);
  });

  it('is fresh if it sees a newer write of its key', () => {
    played(`${lost}S7 set x 2\nrun 100ms\nS7 get x\nrun 100ms\nexpect invariant fresh-reads holds`);
  });

  it('needs no write of another key', () => {
    const stale =
      '---\nprotocol: raft\nseed: 2\nconfig: {reads: follower}\n---\nrun settled\nleader set y 1\nrun settled\n';
    const behind = `${stale}isolate S1\nleader set x 1\nrun 60ms\n`;
    played(`${behind}S1 get y\nexpect invariant fresh-reads holds\nS1 get x\nexpect invariant fresh-reads broken`);
  });
});
