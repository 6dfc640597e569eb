import type { Player, PlayerState } from './contract';

/** The position that lists and tables show, and for how long they have shown it. */
export interface Told extends Pick<PlayerState, 'branches' | 'branch' | 'playhead' | 'step'> {
  readonly forMs: number;
}

/** Lists change at most this often while the run plays. */
export const toldForMs = 125;

/** The step that lists show while the run plays. It changes at most once every `toldForMs`. */
export function toldNext(before: Told | null, now: Omit<Told, 'forMs'>, elapsedMs: number): Told {
  const { branches, branch, playhead, step } = now;
  const forMs = (before?.forMs ?? toldForMs) + elapsedMs;
  if (before !== null && (forMs < toldForMs || isSameStep(before, now))) return { ...before, forMs };
  return { branches, branch, playhead, step, forMs: 0 };
}

const isSameStep = (a: Omit<Told, 'forMs'>, b: Omit<Told, 'forMs'>): boolean =>
  a.step === b.step && a.branch === b.branch && a.branches === b.branches;

/** The player at the position that lists show. That is the playhead unless the run plays. */
export function calm(state: Player): Player {
  if (state.told === null) return state;
  const known = calmed.get(state);
  if (known !== undefined) return known;
  const { forMs: _, ...place } = state.told;
  const made = { ...state, ...place };
  calmed.set(state, made);
  return made;
}

/** Every list asks for this in each frame, so compute it only once. */
const calmed = new WeakMap<Player, Player>();
