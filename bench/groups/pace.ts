import { secondAt } from '../../src/engine/story/reading';
import { type ButtonId, pressButton } from '../../src/state/player/acts/buttons';
import { quickRun } from '../../src/state/player/story/played-run';
import { clusterOf } from '../../test/play/cluster';
import { flightTimes } from '../../test/play/pace';
import { afterRandomPresses } from '../../test/play/random-presses';
import { atLeast, atMost, detail, type Figure } from '../figures';
import { median } from '../statistics';
import type { Bench } from './context';

interface Outcome {
  readonly protocol: string;
  readonly button: ButtonId;
  /** The kind of the claim that tells it. */
  readonly kind: string;
  readonly goalSeconds: number;
}

const outcomes: readonly Outcome[] = [
  { protocol: 'zookeeper', button: 'kill', kind: 'serves', goalSeconds: 18 },
  { protocol: 'zookeeper', button: 'split', kind: 'serves', goalSeconds: 30 },
  { protocol: 'zookeeper', button: 'write', kind: 'committed', goalSeconds: 5 },
  { protocol: 'raft', button: 'kill', kind: 'leads', goalSeconds: 8 },
  { protocol: 'raft', button: 'write', kind: 'committed', goalSeconds: 5 },
  { protocol: 'two-phase-commit', button: 'write', kind: 'all.commit', goalSeconds: 8 },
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
  const seeds = Array.from({ length: bench.isQuick ? 3 : 15 }, (_, i) => i + 1);
  const figures = outcomes.map(
    (outcome): Figure => ({
      group: 'from a button to the sentence of its outcome',
      name: `${outcome.protocol}, ${outcome.button}`,
      value: median(seeds.map((seed) => secondsTo(outcome, seed))),
      unit: 's',
      goal: atMost(outcome.goalSeconds),
      details: [],
    }),
  );
  for (const protocol of Object.keys(sizes)) figures.push(await flightFigure(protocol, seeds));
  return figures;
}

function secondsTo({ protocol, button, kind }: Outcome, seed: number): number {
  const { getState } = clusterOf(`${setupOf(protocol)}; seed: ${seed}`);
  pressButton(getState(), button);
  const { playhead } = getState();
  getState().toEnd();
  const { keys, reading } = quickRun(getState());
  const told = keys.find(({ at, claim }) => at > playhead && claim.kind === kind);
  return told === undefined ? Number.POSITIVE_INFINITY : secondAt(reading, told.at) - secondAt(reading, playhead);
}

async function flightFigure(protocol: string, seeds: readonly number[]): Promise<Figure> {
  const times: number[] = [];
  for (const seed of seeds) {
    const { getState } = await afterRandomPresses(setupOf(protocol), seed);
    getState().toEnd();
    times.push(...flightTimes(getState()));
  }
  return {
    group: 'messages that fly between 0.3 and 3 s, in random plays',
    name: protocol,
    value: (100 * times.filter((seconds) => seconds >= 0.3 && seconds <= 3).length) / times.length,
    unit: '%',
    goal: atLeast(90),
    details: [detail('messages', times.length), detail('median', median(times), 's')],
  };
}
