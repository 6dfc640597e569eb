import type { RequestId } from '../../../../engine/kernel/ids';
import { at, emptyVector, push, set, slice, type Vector } from '../../../../engine/kernel/vector';

/** What a slot decides. Two clients can ask for the same value, so it names its request. A no-op has none, nor has a starting disk. */
export interface Command {
  readonly value: string;
  readonly request?: RequestId;
}

export const isSame = (a: Command | null, b: Command): boolean => a?.value === b.value && a.request === b.request;

/** What a server has accepted for a slot of the log. */
export interface Vote extends Command {
  readonly ballot: number;
  /** Whether the server knows that the value is chosen. */
  readonly chosen: boolean;
  /** The older ballots in which it accepted the same value. Only pictures read this: a chosen value stays chosen. */
  readonly earlier?: readonly number[];
}

/** The log of a server. Versions share most of it, so a long log costs no more than a short one. */
export interface Slots {
  /** Slot 1 is at index 0. Null: nothing accepted yet. */
  readonly votes: Vector<Vote | null>;
  /** The first slot whose value the server does not know to be chosen. Those before it never change. */
  readonly open: number;
}

export const noSlots: Slots = { votes: emptyVector(), open: 1 };

export const voteIn = ({ votes }: Slots, slot: number): Vote | null => at(votes, slot - 1) ?? null;

export function withVote({ votes, open }: Slots, slot: number, vote: Vote): Slots {
  let longer = votes;
  // Messages can arrive in any order, so a server can accept slot 5 before slot 4.
  while (longer.length < slot) longer = push(longer, null);
  const old = at(longer, slot - 1);
  const isAgain = old != null && isSame(old, vote) && old.ballot !== vote.ballot;
  const changed = set(longer, slot - 1, isAgain ? { ...vote, earlier: [...(old.earlier ?? []), old.ballot] } : vote);
  let next = open;
  while (at(changed, next - 1)?.chosen === true) next++;
  return { votes: changed, open: next };
}

/** The slots from one on, up to but not including another. */
export function* slotsFrom({ votes }: Slots, from: number, to?: number): Generator<readonly [number, Vote | null]> {
  let slot = from;
  for (const vote of slice(votes, from - 1, to === undefined ? undefined : to - 1)) yield [slot++, vote];
}
export const votesFrom = ({ votes }: Slots, from: number, to?: number): readonly (Vote | null)[] => [
  ...slice(votes, from - 1, to === undefined ? undefined : to - 1),
];
