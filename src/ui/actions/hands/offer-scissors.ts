import type { PlayerStore } from '../../../state/player/contract';

/** The element with the scissors of each run that is on a stage. */
export const scissorsOf = new WeakMap<PlayerStore, HTMLElement>();

/** Whether the stage of this run shows scissors. */
export const hasScissors = (player: PlayerStore): boolean => scissorsOf.get(player)?.offsetParent != null;

/** Moves the focus to the scissors in the middle of the row, or on to the next ones, and shows their name. */
export function offerScissors(player: PlayerStore): void {
  const all = [...(scissorsOf.get(player)?.querySelectorAll<HTMLElement>('.scissors') ?? [])];
  const present = all.findIndex((button) => button.matches(':focus'));
  const next = all[present < 0 ? Math.floor((all.length - 1) / 2) : (present + 1) % all.length];
  next?.focus();
  next?.toggleAttribute('data-offered', true);
}
