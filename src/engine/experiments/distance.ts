import type { ProtocolEntry } from '../contract/entry';
import { last } from '../kernel/vector';
import type { Work } from '../runs/work';
import { variantIn } from './chart-spec';
import { type ComparedCluster, commitCluster, idleCluster, raftCluster, zookeeperCluster } from './clusters';
import { type Experiment, say, type Trial } from './experiment';
import { summariesOf, timedLane } from './lanes';
import { lastAct, runUntil, withLines } from './recording';

const limitMs = 1000;
const farLatency = '45ms..55ms';
const farCounts = [0, 1, 2, 3, 4];

/** No timeout may fire because of the distance. */
const patient = { voteTimeout: 1000, ackTimeout: 1000, decisionTimeout: 2000, requestTimeout: 4000 };

/** Each variant compares a protocol that needs a majority with one that needs everybody. */
const pairs: Readonly<Record<string, Readonly<Record<string, ComparedCluster>>>> = {
  raft: {
    raft: raftCluster({ heartbeat: 100, electionTimeout: '1000..2000' }),
    '2pc': commitCluster('two-phase-commit', 4, patient),
  },
  zookeeper: {
    zookeeper: zookeeperCluster,
    '3pc': commitCluster('three-phase-commit', 4, { variant: 'skeen', ...patient }),
  },
};

/** The time of one write, if some of the four other processes are far from the leader. */
export const distance: Experiment = {
  protocols: ['raft', 'zookeeper', 'two-phase-commit', 'three-phase-commit'],
  rows: (_spec, entries) => ({
    ok: true,
    value: Object.entries(pairs).flatMap(([variant, pair]) =>
      Object.entries(pair).flatMap(([name, cluster]) =>
        farCounts.map((far) => ({
          id: `${name}-${far}`,
          label: say('distance.row', { far }, { name: say(`name.${name}`) }),
          variant,
          runs: 20,
          trial: (seed: number) => trial(cluster, { far, seed }, entries),
        })),
      ),
    ),
  }),
  draw(results, spec) {
    const lanes = results.map((each) => timedLane(each, limitMs));
    const [first, second] = Object.keys(pairs[variantIn(spec) ?? ''] ?? {});
    const names = { first: say(`name.${first}`), second: say(`name.${second}`) };
    const medians = summariesOf(lanes, { firstTime: `${first}-1`, secondTime: `${second}-1` });
    const times = lanes.flatMap(({ dots }) => dots.map(({ ms }) => ms));
    const slowest = times.reduce((most: number, ms) => Math.max(most, ms ?? limitMs), 120);
    const toMs = 20 * Math.ceil(slowest / 20);
    return {
      headline: medians && say('distance.headline', {}, { ...names, ...medians }),
      reason: say('distance.reason', {}, names),
      assumes: say('distance.assumes'),
      axis: { label: say('axis.write'), scale: 'linear', fromMs: 0, toMs, hasLonger: times.includes(null) },
      labelsHead: null,
      summariesHead: say('median'),
      lanes,
      bands: [],
      legend: [],
      source: null,
    };
  },
};

function* trial(
  cluster: ComparedCluster,
  { far, seed }: { readonly far: number; readonly seed: number },
  entries: readonly ProtocolEntry[],
): Work<Trial> {
  const { leader, others, write } = cluster;
  const links = others.slice(0, far).map((name) => `latency ${leader} ${name} ${farLatency}`);
  const asked = withLines(yield* idleCluster(cluster, seed, entries), ...links, write);
  const { recording } = yield* runUntil(
    asked,
    1000 * limitMs,
    ({ head }) => last(head.world.requests)?.outcome != null,
  );
  const request = last(recording.trace.head.world.requests);
  const isOk = request?.outcome != null && recording.entry.portrait.outcome(request).status === 'ok';
  const ms = isOk ? (request.outcome.at - request.at) / 1000 : null;
  return { recording, dots: [{ seed, act: lastAct(asked), ms }] };
}
