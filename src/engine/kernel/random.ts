/**
 * The state of a seeded random generator: one 32-bit integer (Mulberry32 by T. Ettinger). Each link and each process
 * has its own generator. So an act on one of them does not change the random numbers of the others.
 */
export type RandomState = number & { readonly brand: 'RandomState' };

const golden = 0x6d2b79f5;

/** Creates the generator for the thing with this name, from a hash of the seed and the name (FNV-1a). */
export function seeded(seed: number, name: string): RandomState {
  let hash = 0x811c9dc5 ^ (seed | 0);
  for (let i = 0; i < name.length; i++) hash = Math.imul(hash ^ name.charCodeAt(i), 0x01000193);
  return (Math.imul(hash ^ (hash >>> 16), 0x85ebca6b) | 0) as RandomState;
}

/** The state after one draw. */
export const advance = (state: RandomState): RandomState => ((state + golden) | 0) as RandomState;

/** Returns the number in [0, 1) of this state. Call `advance` after each draw. */
export function uniform(state: RandomState): number {
  const s = (state + golden) | 0;
  let t = Math.imul(s ^ (s >>> 15), 1 | s);
  t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
  return ((t ^ (t >>> 14)) >>> 0) / 4294967296;
}

/** A whole number from `low` to `high`, including both. */
export const between = (state: RandomState, low: number, high: number): number =>
  low + Math.floor(uniform(state) * (high - low + 1));
