// The time to read a sentence depends on its words.
import '../../src/cli/provide-texts';
import { idleCluster, type Kind, kinds } from '../../test/crash-points/clusters';
import { type FlightTime, flightTimes } from '../../test/play/pace';
import { afterRandomPresses } from '../../test/play/random-presses';
import { timedPoints } from '../../test/play/timed-point';
import { type Press, timedPress, voteTimes } from '../../test/play/timed-press';
import { atLeast, atMost, detail, type Figure } from '../figures';
import { median } from '../statistics';
import type { Bench } from './context';
import { networkFigures } from './network-pace';

interface Outcome {
  readonly protocol: string;
  /** The time counts from the last of them. */
  readonly presses: readonly Press[];
  /** The kind of the claim that tells it. */
  readonly kind: string;
  readonly goalSeconds: number;
  /** Which of the two figures must reach the goal. */
  readonly judges: 'median' | 'worst';
}

const outcomes: readonly Outcome[] = [
  { protocol: 'zookeeper', presses: ['write', 'kill'], kind: 'serves', goalSeconds: 16, judges: 'worst' },
  { protocol: 'zookeeper', presses: ['write', 'split'], kind: 'serves', goalSeconds: 25, judges: 'worst' },
  { protocol: 'zookeeper', presses: ['write', 'power cut'], kind: 'serves', goalSeconds: 25, judges: 'worst' },
  { protocol: 'zookeeper', presses: ['write', 'kill', 'restore'], kind: 'follows', goalSeconds: 10, judges: 'worst' },
  { protocol: 'zookeeper', presses: ['write', 'split', 'restore'], kind: 'follows', goalSeconds: 10, judges: 'worst' },
  { protocol: 'zookeeper', presses: ['write'], kind: 'committed', goalSeconds: 5, judges: 'median' },
  { protocol: 'raft', presses: ['kill'], kind: 'leads', goalSeconds: 8, judges: 'median' },
  { protocol: 'raft', presses: ['write'], kind: 'committed', goalSeconds: 5, judges: 'median' },
  { protocol: 'two-phase-commit', presses: ['write'], kind: 'all.commit', goalSeconds: 8, judges: 'median' },
];

const sizes: Readonly<Record<string, string>> = {
  zookeeper: 'servers: 5',
  raft: 'servers: 5',
  paxos: 'acceptors: 5',
  'two-phase-commit': 'participants: 5',
  'three-phase-commit': 'participants: 5',
  saga: '',
};
const setupOf = (protocol: string): string => `protocol: ${protocol}; ${sizes[protocol]}`;

/** The seconds are those of the player's own clock at 1x, so they are the same on every machine. */
export async function paceFigures(bench: Bench): Promise<readonly Figure[]> {
  bench.say('pace');
  const seeds = Array.from({ length: bench.isQuick ? 3 : 60 }, (_, i) => i + 1);
  const figures = [...outcomes.map((outcome) => outcomeFigure(outcome, seeds)), ...voteFigures(seeds)];
  for (const kind of kinds) figures.push(...(await pointFigures(kind, seeds.slice(0, 3))));
  figures.push(...networkFigures(seeds.slice(0, 2)));
  for (const protocol of Object.keys(sizes)) figures.push(...(await flightFigures(protocol, seeds.slice(0, 15))));
  return figures;
}

function outcomeFigure({ protocol, presses, kind, goalSeconds, judges }: Outcome, seeds: readonly number[]): Figure {
  const times = seeds.map((seed) => timedPress(setupOf(protocol), presses, seed).secondsToLast(kind));
  const both = { median: median(times), worst: Math.max(...times) };
  const other = judges === 'worst' ? 'median' : 'worst';
  return {
    group: 'from the last press to the sentence of its outcome',
    name: `${protocol}, ${presses.join(', ')}: ${judges}`,
    value: both[judges],
    unit: 's',
    goal: atMost(goalSeconds),
    details: [detail(other, both[other], 's')],
  };
}

async function pointFigures(kind: Kind, seeds: readonly number[]): Promise<readonly Figure[]> {
  const orders = ['first', 'later'] as const;
  const times: Record<(typeof orders)[number], number[]> = { first: [], later: [] };
  for (const seed of seeds) {
    const points = await timedPoints(idleCluster(kind, { size: 5, seed }));
    for (const order of orders) times[order].push(...points[order].map(({ seconds }) => seconds));
  }
  return orders.map((order) => ({
    group: 'from the click on a crash point to its last sentence',
    name: `${kind}, as a ${order} point: worst`,
    value: Math.max(...times[order]),
    unit: 's',
    goal: atMost(25),
    details: [detail('median', median(times[order]), 's')],
  }));
}

function voteFigures(seeds: readonly number[]): readonly Figure[] {
  const votes = seeds.map((seed) => voteTimes(timedPress(setupOf('zookeeper'), ['write', 'kill'], seed)));
  const figure = (name: string, values: readonly number[], unit: string, goal: number): Figure => ({
    group: "ZooKeeper's vote after a kill",
    name: `${name}: median`,
    value: median(values),
    unit,
    goal: atLeast(goal),
    details: [detail('worst', Math.min(...values), unit)],
  });
  const [shares, gaps] = [votes.map(({ share }) => 100 * share), votes.map(({ closest }) => closest)];
  return [figure('its share of the time', shares, '%', 45), figure('the closest changed votes', gaps, 's', 0.6)];
}

/** A ballot stays in the air while several votes change, so it may fly longer. */
async function flightFigures(protocol: string, seeds: readonly number[]): Promise<readonly Figure[]> {
  const flights: FlightTime[] = [];
  for (const seed of seeds) {
    const { getState } = await afterRandomPresses(setupOf(protocol), seed);
    getState().toEnd();
    flights.push(...flightTimes(getState()));
  }
  return [false, true].flatMap((areBallots): Figure | [] => {
    const times = flights.filter(({ isBallot }) => isBallot === areBallots).map(({ seconds }) => seconds);
    const longest = areBallots ? 7 : 3;
    if (times.length === 0) return [];
    return {
      group: 'flights that the eye can follow, in random plays',
      name: `${protocol}, ${areBallots ? 'ballots' : 'messages'} between 0.3 and ${longest} s`,
      value: (100 * times.filter((seconds) => seconds >= 0.3 && seconds <= longest).length) / times.length,
      unit: '%',
      goal: atLeast(90),
      details: [detail('messages', times.length), detail('median', median(times), 's')],
    };
  });
}
