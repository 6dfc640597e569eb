import { describe, expect, it } from 'vitest';
import { isFullRun, shareOf } from '../../../../../test/share';
import { replay } from '../../../../engine/kernel/run';
import { slice, toArray } from '../../../../engine/kernel/vector';
import { scenarioIn, shrink } from '../../../zookeeper/test/properties/shrink';
import { meetsKnownBug } from '../../../zookeeper/test/properties/verdict';
import { serviceEntry } from '../../entries';
import { service } from '../../model/protocol';
import { serviceMilestones } from '../../model/state';
import { type Run, randomRuns } from './chaos';
import { judge } from './verdict';

/** The seeds are split over two files, which run in parallel. */
const seedsPerFile = 1000;
const seedsPerTest = 200;
/** Every n-th run is replayed from its setup and its acts. */
const replayEvery = 49;

/** Runs that miss these cases prove nothing. Each is a milestone, a rule or an error, with the fewest runs that must have it. */
const wanted: Readonly<Record<string, number>> = {
  ...Object.fromEntries(serviceMilestones.map((milestone) => [milestone, 1])),
  ...{ sessionExpired: 200, CONNECTIONLOSS: 300, sessionMoved: 300, watchFired: 150, holds: 150 },
  ...{ 'watches-set-again': 100, 'watch-missed-change': 10, 'session-upgraded': 50, 'sync-waits': 20 },
  ...{ 'refuses-newer-client': 1, 'only-owner-writes': 1, 'closing-session-refuses': 5, NOAUTH: 5 },
  ...{ snapshotTaken: 100, reconfigured: 30, readOnly: 20, 'truncate-divergent': 10, 'sync-snapshot': 100 },
};

/** The property test of ZooKeeper with clients, over one part of the seeds. */
export function testRandomFaults(part: number): void {
  describe(`clients under random faults (part ${part})`, () => {
    const reached = new Map<string, number>();
    const count = shareOf(seedsPerTest);
    for (let from = (part - 1) * seedsPerFile; from < part * seedsPerFile; from += seedsPerTest) {
      it(`keep their guarantees and recover, with seeds ${from} to ${from + count - 1}`, () => {
        for (const { seed, trace: shaken } of randomRuns({ from, count })) {
          const trace = judged(seed, shaken);
          if (meetsKnownBug(trace))
            for (const cured of randomRuns({ from: seed, count: 1, safeTruncation: true })) judged(seed, cured.trace);
          for (const name of casesIn(trace)) reached.set(name, (reached.get(name) ?? 0) + 1);
          if (seed % replayEvery === 0) expect(toArray(replay(trace).milestones)).toEqual(toArray(trace.milestones));
        }
      });
    }

    if (isFullRun)
      it('reach the cases that matter', () => {
        const counted = Object.entries(wanted).map(([name, least]) => ({ name, least, runs: reached.get(name) ?? 0 }));
        expect(counted.filter(({ least, runs }) => runs < least)).toEqual([]);
      });
  });
}

function casesIn({ steps }: Run): ReadonlySet<string> {
  const found = new Set<string>();
  for (const { effects } of slice(steps))
    for (const effect of effects) {
      if (effect.type === 'because') found.add(effect.rule);
      if (effect.type === 'reach') found.add(effect.milestone).add(String(effect.facts.error));
    }
  return found;
}

/** The run with its recovery. If it has a problem, the test fails with the shortest scenario that has it too. */
function judged(seed: number, shaken: Run): Run {
  const { trace, problems } = judge(shaken);
  if (problems.length === 0) return trace;
  const shortest = shrink(service, shaken, (shorter) => judge(shorter).problems[0] === problems[0]);
  return expect.fail(`seed ${seed}: ${problems.join('; ')}\n${scenarioIn(serviceEntry, judge(shortest).trace)}`);
}
