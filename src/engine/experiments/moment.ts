import type { ProtocolEntry } from '../contract/entry';
import { last } from '../kernel/vector';
import type { Work } from '../runs/work';
import { receiptOf } from '../story/receipts';
import type { Lane } from './chart-data';
import { variantIn, variantsOf } from './chart-spec';
import { type ComparedCluster, commitCluster, idleCluster, raftCluster, zookeeperCluster } from './clusters';
import { type Experiment, type Outcome, type RowResult, say, type Trial } from './experiment';
import { chartDotOf, outcomeDots, outcomeText, toneOf } from './lanes';
import { lastAct, type Recording, runFor, runUntil, withLines } from './recording';

const windowMs = 48;
/** ZooKeeper's followers notice a split after ten seconds. */
const limitMicros = 30_000_000;
const outcomes: readonly Outcome[] = ['tookEffect', 'dropped', 'blocked', 'inconsistent'];

interface SplitCluster extends ComparedCluster {
  /** Who stays with the leader in a split. The default is the first of the others. */
  readonly near?: readonly string[];
}

const clusters: Readonly<Record<string, SplitCluster>> = {
  '2pc': commitCluster('two-phase-commit', 3),
  '3pc-skeen': commitCluster('three-phase-commit', 3, { variant: 'skeen' }),
  '3pc-timeouts': commitCluster('three-phase-commit', 3, { variant: 'book' }),
  'paxos-commit': {
    ...commitCluster('paxos-commit', 3),
    others: ['P1', 'P2', 'P3', 'A1', 'A2', 'A3'],
    near: ['P1', 'A1'],
    write: 'P1 transfer 10',
  },
  raft: raftCluster(),
  zookeeper: zookeeperCluster,
};

/** What becomes of one request if the leader crashes or is split off at each moment of it, and nobody repairs that. */
export const moment: Experiment = {
  protocols: ['two-phase-commit', 'three-phase-commit', 'paxos-commit', 'raft', 'zookeeper'],
  rows: (_spec, entries) => ({
    ok: true,
    value: variantsOf.moment.flatMap((fault) =>
      Object.entries(clusters).map(([name, cluster]) => ({
        id: `${name}-${fault}`,
        label: say(`name.${name}`),
        variant: fault,
        runs: 63,
        trial: (seed: number) => trial(cluster, { isSplit: fault === 'split', seed }, entries),
      })),
    ),
  }),
  draw(results, spec) {
    const fault = variantIn(spec) ?? '';
    const dotsOf = (name: string) => outcomeDots(results.find(({ row }) => row.id === `${name}-${fault}`)?.runs ?? []);
    const countOf = (name: string, wanted: Outcome): number =>
      dotsOf(name).filter(({ outcome }) => outcome === wanted).length;
    const seen = results.flatMap(({ runs }) => outcomeDots(runs).map(({ outcome }) => outcome));
    return {
      headline: say(`moment.headline.${fault}`, {
        count: dotsOf('2pc').length,
        twoPhase: countOf('2pc', 'blocked'),
        threePhase: countOf('3pc-skeen', fault === 'split' ? 'inconsistent' : 'blocked'),
      }),
      reason: say(`moment.reason.${fault}`),
      assumes: say(`moment.assumes.${fault}`),
      axis: { label: say(`axis.${fault}`), scale: 'linear', fromMs: 0, toMs: windowMs, hasLonger: false },
      labelsHead: null,
      summariesHead: say('moment.fatal'),
      lanes: results.map(laneOf),
      bands: [],
      legend: [...new Set([...outcomes, ...seen])].map((each) => ({ tone: toneOf[each], label: outcomeText(each) })),
      source: null,
    };
  },
};

function laneOf({ row, runs }: RowResult): Lane {
  const dots = outcomeDots(runs);
  const fatal = dots.filter(({ outcome }) => outcome === 'blocked' || outcome === 'inconsistent').length;
  const firsts = dots.filter((dot) => dot === dots.find(({ outcome }) => outcome === dot.outcome));
  return {
    id: row.id,
    label: row.label,
    dots: dots.map((dot) => chartDotOf(row.id, dot)),
    isSpread: false,
    medianMs: null,
    publishedMs: null,
    summary: dots.length === 0 ? null : say('moment.share', { fatal, count: dots.length }),
    landmarks: firsts.map((dot) => ({ name: say('first'), dot: chartDotOf(row.id, dot) })),
  };
}

/** Seeds 1, 2, 3, 4… give 1/2, 1/4, 3/4, 1/8… (van der Corput), so any number of runs covers the whole window evenly. */
function shareOf(seed: number): number {
  let share = 0;
  for (let rest = seed, unit = 0.5; rest > 0; rest = Math.floor(rest / 2), unit /= 2) share += unit * (rest % 2);
  return share;
}

function* trial(
  cluster: SplitCluster,
  { isSplit, seed }: { readonly isSplit: boolean; readonly seed: number },
  entries: readonly ProtocolEntry[],
): Work<Trial> {
  const { leader, others, write, near = others.slice(0, 1) } = cluster;
  const asked = withLines(yield* idleCluster(cluster, seed, entries), write);
  const micros = Math.max(1, Math.round(1000 * windowMs * shareOf(seed)));
  const apart = isSplit ? others.filter((name) => !near.includes(name)) : others;
  const fault = isSplit ? `partition ${[leader, ...near].join(' ')} / ${apart.join(' ')}` : `crash ${leader}`;
  const struck = withLines(yield* runFor(asked, micros), fault);
  const { dialect } = struck.entry;
  const { recording } = yield* runUntil(
    struck,
    limitMicros,
    (trace) => dialect.isSettled(trace) || dialect.retriesInVain?.(trace) === true,
  );
  return {
    recording,
    dots: [{ seed, act: lastAct(asked), atMs: micros / 1000, outcome: outcomeOf(recording, apart) }],
  };
}

/** The small side of a split waits in every protocol. So "blocked" counts only the processes that have lost the leader. */
function outcomeOf({ entry, trace }: Recording, apart: readonly string[]): Outcome {
  const request = last(trace.head.world.requests);
  const fate = request && receiptOf(trace, entry, request.id).fate;
  switch (fate?.type) {
    case 'tookEffect':
    case 'dropped':
      return fate.type;
    case 'inconsistent':
    case 'lost':
    case 'partlyLost':
      return 'inconsistent';
    case 'blocked': {
      const isOneApart = (state: string): boolean =>
        apart.some((name) => {
          const expected = entry.dialect.readExpectation([name, state], trace.setup);
          return expected.ok && expected.value.check(trace).holds;
        });
      if (isOneApart('prepared')) return 'blocked';
      return isOneApart('committed') ? 'tookEffect' : 'dropped';
    }
    default:
      return 'undecided';
  }
}
