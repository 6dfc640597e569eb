import { assert } from '../../../engine/kernel/assert';
import { stepIndex } from '../../../engine/kernel/ids';
import { commandsAfter } from '../../../engine/runs/command-text';
import type { Branch } from '../../../engine/runs/made-run';
import { currentTrace } from '../../../engine/runs/selectors';
import { instantOf, lastStep } from '../../../engine/runs/timeline';
import { descendants, neighbour } from '../branches/branch-tree';
import type { PlayerActions, PlayerState } from '../contract';
import { onBranch } from '../playback/looking';
import type { Store } from '../playback/transport';
import { remembering } from './history';

/** A link and a saved run take no longer names. */
export const longestName = 200;

/** Renames, deletes, adds and selects branches. */
export function createBranching({ get, set }: Store) {
  const turn = (by: 1 | -1): void => set(onBranch(get(), neighbour(get().branches, get().branch, by)));
  return {
    renameBranch: (id, name) => set(renamed(get(), id, name.trim().slice(0, longestName))),
    deleteBranch: (id) => set(deleted(get(), id)),
    addBranches: (added) =>
      set({ branches: [...get().branches, ...added], ...remembering(get(), added[0]?.name ?? '') }),
    nextBranch: () => turn(1),
    previousBranch: () => turn(-1),
  } satisfies Partial<PlayerActions>;
}

function renamed(state: PlayerState, id: number, wanted: string): Partial<PlayerState> {
  const branch = state.branches.find((candidate) => candidate.id === id);
  if (branch === undefined) return {};
  const name = wanted === '' ? ownName(branch, state) : wanted;
  if (branch.name === name) return {};
  const branches = state.branches.map((other) => (other === branch ? { ...branch, name } : other));
  return { branches, ...remembering(state, name) };
}

/** The default name of a branch: its first act. The main branch has none. */
function ownName({ parent, trace }: Branch, { entry }: PlayerState): string {
  if (parent === null) return '';
  return commandsAfter(trace, parent.step, entry)[0]?.text ?? '';
}

/** Deletes a branch and all branches that start in it. If one of them is open, the player moves to the fork. */
function deleted(state: PlayerState, id: number): Partial<PlayerState> {
  const branch = state.branches.find((candidate) => candidate.id === id);
  if (branch === undefined || branch.parent === null) return {};
  const gone = new Set([id, ...descendants(state.branches, id)]);
  const branches = state.branches.filter((other) => !gone.has(other.id));
  const place = gone.has(state.branch) ? whereItBegan(branches, branch) : {};
  return { branches, ...place, ...remembering(state, branch.name) };
}

function whereItBegan(branches: readonly Branch[], { parent }: Branch): Partial<PlayerState> {
  assert(parent !== null, 'the first line of history is not deleted');
  const trace = currentTrace({ branches, branch: parent.branch });
  const step = stepIndex(Math.min(parent.step, lastStep(trace)));
  return { branch: parent.branch, step, playhead: instantOf(trace, step) };
}
