import { describe, expect, it } from 'vitest';
import { isFullRun, seedsOf } from '../../../../../test/share';
import { replay } from '../../../../engine/kernel/run';
import { toArray } from '../../../../engine/kernel/vector';
import { zookeeper } from '../../model/protocol';
import { chaos, type ZooKeeperTrace } from './chaos';
import { earlyVotesIn } from './early-votes';
import { scenarioOf, shrink } from './shrink';
import { judge, meetsKnownBug } from './verdict';

/** The seeds are split over four files, which run in parallel. */
const seedsPerFile = 150;
const seedsPerTest = 50;
/** Every n-th run is replayed from its setup and its acts. */
const replayEvery = 20;

/** The property test of ZooKeeper's agreement, over one part of the seeds. */
export function testRandomFaults(part: number): void {
  describe(`ZooKeeper under random faults (part ${part})`, () => {
    const reached = new Set<string>();
    for (let from = (part - 1) * seedsPerFile + 1; from <= part * seedsPerFile; from += seedsPerTest) {
      const seeds = seedsOf(seedsPerTest, from);
      it(`keeps its invariants and recovers, with seeds ${from} to ${seeds.at(-1)}`, () => {
        for (const seed of seeds) {
          const trace = judged(chaos(zookeeper, seed));
          if (meetsKnownBug(trace)) judged(chaos(zookeeper, seed, [], { safeTruncation: true }));
          for (const { milestone } of toArray(trace.milestones)) reached.add(milestone);
          if (seed % replayEvery !== 0) continue;
          expectSame(replay(trace), trace);
          expect(earlyVotesIn(trace)).toEqual([]);
        }
      });
    }

    if (isFullRun)
      it('reaches every milestone in some run', () => {
        // Servers rarely exit, so other tests check that.
        const often = zookeeper.milestones.filter((milestone) => milestone !== 'exited');
        expect([...reached]).toEqual(expect.arrayContaining(often));
      });
  });
}

/** The run with its recovery. If it has a problem, the test fails with the shortest scenario that has it too. */
export function judged(shaken: ZooKeeperTrace): ZooKeeperTrace {
  const { trace, problems } = judge(shaken);
  if (problems.length === 0) return trace;
  const shortest = shrink(zookeeper, shaken, (shorter) => judge(shorter).problems[0] === problems[0]);
  return expect.fail([`seed ${shaken.setup.seed}: ${problems.join('; ')}`, scenarioOf(shortest)].join('\n'));
}

function expectSame(again: ZooKeeperTrace, trace: ZooKeeperTrace): void {
  expect(toArray(again.steps)).toEqual(toArray(trace.steps));
  expect(again.head).toEqual(trace.head);
}
