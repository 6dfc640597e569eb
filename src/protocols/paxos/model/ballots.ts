import type { ProcessId } from '../../../engine/kernel/ids';
import type { Proposal } from './state';

/**
 * The first ballot of this process after `newest`. Each process has its own ballots, so no ballot gets two values
 * (Lamport 2001, section 2.5). With two processes, the first has 1, 3, 5 and the second has 2, 4, 6.
 */
export function ballotAfter(newest: number, self: ProcessId, all: readonly ProcessId[]): number {
  const first = all.indexOf(self) + 1;
  return first + Math.max(0, Math.ceil((newest - first + 1) / all.length)) * all.length;
}

/** The vote with the newest ballot. Its value may already be chosen. */
export const newestOf = <V extends { readonly ballot: number }>(votes: readonly V[]): V | null =>
  votes.reduce<V | null>((best, vote) => (best !== null && best.ballot >= vote.ballot ? best : vote), null);

/** A proposal as the papers write it, such as `3: x`. */
export const textOf = ({ ballot, value }: Proposal): string => `${ballot}: ${value}`;
