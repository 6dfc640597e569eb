import { type Model, modelOf } from '../../engine/contract/model';
import type { Reach, Wanted } from '../../engine/contract/reach';
import type { ProtocolTypes } from '../../engine/kernel/protocol';

/** The model of `check/`, with the goals that a user can type. */
export const withReach = <P extends ProtocolTypes>(model: Model<P>, reach: Reach<P>): Model =>
  modelOf({ ...model, reach });

export const about = (goals: readonly Wanted[], ...words: readonly string[]): readonly Wanted[] =>
  goals.filter(({ word }) => words.includes(word));

/** The highest whole number in these goals, or 0. */
export const highestIn = (goals: readonly Wanted[]): number =>
  Math.max(0, ...goals.flatMap(({ rest }) => rest.map(Number).filter(Number.isInteger)));

/** A search takes no more requests. */
const mostRequests = 15;

/** The numbers from 1, one for each request. */
export const upTo = (count: number): readonly number[] =>
  Array.from({ length: Math.min(count, mostRequests) }, (_, i) => i + 1);
