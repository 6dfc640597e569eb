import type { ProcessId } from '../../../engine/kernel/ids';
import { majority } from '../../shared/quorum';

type Ids = readonly ProcessId[];

/**
 * Which acceptors must promise, and which must accept. Each set of the first kind must meet each set of the second kind
 * (Howard, Malkhi, Spiegelman 2016). Majorities always do. In a grid, a column promises and a row accepts.
 */
export type Quorums =
  | { readonly type: 'majority' }
  | { readonly type: 'sizes'; readonly promise: number; readonly accept: number }
  | { readonly type: 'grid'; readonly columns: number }
  | FastQuorums;
/** Fast Paxos: the ballots up to `ballots` are fast, and need more acceptors to accept. */
export interface FastQuorums {
  readonly type: 'fast';
  /** For phase 1, and for phase 2 of a classic ballot. */
  readonly classic: number;
  /** For phase 2 of a fast ballot. */
  readonly fast: number;
  readonly ballots: number;
}
export type Phase = 'promise' | 'accept';

const half = (count: number): number => Math.max(1, Math.floor(count / 2));

/** Quorums for any number of acceptors. `small` has one promise too few, so its quorums do not meet. */
export const namedQuorums = {
  majority: (): Quorums => ({ type: 'majority' }),
  flexible: (count: number): Quorums => ({ type: 'sizes', promise: count - half(count) + 1, accept: half(count) }),
  grid: (count: number): Quorums => ({ type: 'grid', columns: [2, 3].find((each) => count % each === 0) ?? 1 }),
  small: (count: number): Quorums => ({ type: 'sizes', promise: half(count + 1), accept: half(count) }),
};

/** The acceptors that a quorum needs at least. */
export function needed(quorums: Quorums, acceptors: Ids, phase: Phase): number {
  if (quorums.type === 'sizes') return quorums[phase];
  // Phase 2 of a fast ballot needs more. `quorumsIn` has replaced its quorums by sizes.
  if (quorums.type === 'fast') return quorums.classic;
  if (quorums.type === 'majority') return majority(acceptors.length);
  // A row has one acceptor for each column, and a column has one for each row.
  return phase === 'accept' ? quorums.columns : Math.ceil(acceptors.length / quorums.columns);
}

/** The quorums of one ballot. */
export const quorumsIn = (quorums: Quorums, ballot: number): Quorums =>
  quorums.type === 'fast' && ballot <= quorums.ballots
    ? { type: 'sizes', promise: quorums.classic, accept: quorums.fast }
    : quorums;

export function isQuorum(quorums: Quorums, acceptors: Ids, phase: Phase, have: Ids): boolean {
  if (quorums.type !== 'grid') return have.length >= needed(quorums, acceptors, phase);
  return linesOf(quorums.columns, acceptors, phase).some((line) => line.every((id) => have.includes(id)));
}

/** The columns of a grid for promises, or else its rows. One complete line is a quorum. */
export function linesOf(columns: number, acceptors: Ids, phase: Phase): readonly Ids[] {
  const line = (i: number): number => (phase === 'accept' ? Math.floor(i / columns) : i % columns);
  return acceptors.map((_, n) => acceptors.filter((_, i) => line(i) === n)).filter(({ length }) => length > 0);
}

/**
 * Whether every quorum that promises meets every quorum that accepts. Otherwise two values can be chosen. In a grid, a short last row
 * misses a column, unless it is the only row.
 */
export const doMeet = (quorums: Quorums, acceptors: Ids): boolean =>
  quorums.type === 'grid'
    ? acceptors.length % quorums.columns === 0 || acceptors.length < quorums.columns
    : needed(quorums, acceptors, 'promise') + needed(quorums, acceptors, 'accept') > acceptors.length;
