import { begin } from '../../../../engine/kernel/run';
import { majority } from '../../../shared/quorum';
import { run } from '../../../shared/test/chaos';
import type { Row } from '../../../shared/test/report';
import { row } from '../../../shared/test/vectors';
import { upcoming } from '../../../shared/upcoming';
import { raft } from '../../model/protocol';
import { setupOf } from '../setup-fixture';

const runs = 4000;
const latencies = [0.01, 0.05, 0.1, 0.2];

/** Section 9.2 of the dissertation: the percentage of split votes for each latency. */
const splits = [
  { id: 'V-TM-01', servers: 3, up: 2, percent: [1.99, 9.75, 19, 36] },
  { id: 'V-TM-02', servers: 5, up: 3, percent: [2.97, 14.26, 27.1, 48.8] },
  { id: 'V-TM-04', servers: 7, up: 4, percent: [3.94, 18.55, 34.39, 59.04] },
  { id: 'V-TM-06', servers: 7, up: 6, percent: [0, 0.22, 1.59, 9.89] },
  { id: 'V-TM-09', servers: 9, up: 7, percent: [0, 0.38, 2.57, 14.8] },
];
/** Section 9.1: the mean of the first timeout, and how often it is in the first quarter. */
const earliest = [
  { id: 'V-TE-01', up: 2, mean: 0.3333, early: 0.4375 },
  { id: 'V-TE-04', up: 8, mean: 0.1111, early: 0.8999 },
];

/** The first election timeouts of eight servers that start together, as shares of their range. */
function timeoutsIn(seed: number): readonly number[] {
  const { world } = run(begin(raft, setupOf(8, { seed, electionTimeout: [10_000, 19_999] })), 1).head;
  const timers = upcoming(world).flatMap((item) => (item.type === 'timer' ? [item] : []));
  return timers.toSorted((a, b) => a.process - b.process).map(({ at }) => at / 10_000_000 - 1);
}

/** The expected mean if the samples are within four standard errors of it, or else their own mean. */
function near(expected: number, samples: readonly number[]): number {
  const mean = samples.reduce((sum, each) => sum + each) / samples.length;
  const variance = Math.max(expected * (1 - expected), 1 / samples.length);
  return Math.abs(mean - expected) <= 4 * Math.sqrt(variance / samples.length) ? expected : mean;
}

/** Compares the timeouts that servers draw with the formulas. */
export function timeoutRows(): readonly Row[] {
  const all = Array.from({ length: runs }, (_, i) => timeoutsIn(i + 1));
  const ofFirst = (up: number) => all.map((timeouts) => timeouts.slice(0, up).toSorted((a, b) => a - b));
  const tick = (share = 0): number => 10 + Math.floor(10 * share);
  const ticks = [...new Set(all.flat().map(tick))].sort();
  const together = ofFirst(5).filter(([first, second]) => tick(first) === tick(second)).length / runs;
  return [
    ...splits.map(({ id, servers, up, percent }) => {
      const rivals = up - majority(servers) + 2;
      const gaps = ofFirst(up).map((timeouts) => (timeouts[rivals - 1] ?? 0) - (timeouts[0] ?? 0));
      const expected = percent.map((each) => each / 100);
      const isSplit = (latency: number) => gaps.map((gap) => Number(gap < latency));
      const ours = latencies.map((latency, i) => near(expected[i] ?? 0, isSplit(latency)));
      return row(id, `timeouts close enough to split the votes, in ${runs} starts`, expected, ours);
    }),
    ...earliest.map(({ id, up, mean, early }) => {
      const firsts = ofFirst(up).map(([first = 0]) => first);
      const areEarly = firsts.map((first) => Number(first <= 0.25));
      return row(
        id,
        `the first timeout, in ${runs} starts`,
        [mean, early],
        [near(mean, firsts), near(early, areEarly)],
      );
    }),
    row('V-ET-02', 'timeouts use their whole range', [10, 11, 12, 13, 14, 15, 16, 17, 18, 19], ticks),
    row('V-ET-03', 'at most 30% of the starts have two first timeouts in one tick', true, together <= 0.3),
  ];
}
