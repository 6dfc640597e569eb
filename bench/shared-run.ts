import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stepIndex } from '../src/engine/kernel/ids';
import type { Registry } from '../src/engine/runs/registry';
import { savedRunOf } from '../src/engine/sharing/save-run';
import type { SavedRun } from '../src/engine/sharing/saved-run';
import type { PlayerStore } from '../src/state/player/contract';
import { createPlayer } from '../src/state/player/create-player';
import { entry, stillClock } from '../src/state/player/player-fixture';
import { sourceOf } from '../src/state/player/source-fixture';
import { linkIn } from './link';

const scenario = 'main-job';

/** The registry that these links need. */
export function registryOf(root: string): Registry {
  const text = readFileSync(join(root, 'src/protocols/zookeeper/scenarios', `${scenario}.txt`), 'utf8');
  return { entries: [entry], scenarios: [sourceOf(scenario, text)] };
}

/** A link, and what the page must show for it. */
export interface Shared {
  /** The part from `#`. */
  readonly fragment: string;
  readonly acts: number;
  readonly branches: number;
  readonly steps: number;
  /** The step that the page must show. */
  readonly step: number;
}

/** A run like that of a teacher: many acts, some of them in the past. */
export async function lessonOf(root: string, acts: number, revision: number): Promise<Shared> {
  const registry = registryOf(root);
  const player = createPlayer(registry, stillClock(), { scenario });
  player.getState().toEnd();
  const isDone = (): boolean => actsIn(savedOf(player, registry)) >= acts;
  for (let n = 0; !isDone(); n++) {
    const { step, seekStep, command } = player.getState();
    if (n % 6 === 5) seekStep(stepIndex(Math.floor(step * 0.8)));
    for (const line of linesOf(n)) if (!isDone()) command(line);
  }
  player.getState().stepBack();
  return shared(savedOf(player, registry), revision);
}

const linesOf = (n: number): readonly string[] => [
  `S${(n % 5) + 1} create /config/app-${n * 17} "replicas=${n}"`,
  ...([[`cut S1 -> S${(n % 4) + 2}`], ['heal'], [`skew S${(n % 5) + 1} 1.2x`], []][n % 4] ?? []),
  `run ${17 + ((n * 13) % 40) * 5}ms`,
];

const savedOf = (player: PlayerStore, registry: Registry): SavedRun => savedRunOf(player.getState(), registry);

const actsIn = ({ branches }: SavedRun): number => branches.reduce((sum, { acts }) => sum + acts.length, 0);

async function shared(saved: SavedRun, revision: number): Promise<Shared> {
  const fragment = await linkIn(revision, saved);
  const steps = saved.branches.reduce((sum, branch) => sum + branch.steps - branch.fork, 0);
  return { fragment, acts: actsIn(saved), branches: saved.branches.length, steps, step: saved.step };
}
