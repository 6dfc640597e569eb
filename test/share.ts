// How much of its repeated work a test does: all of it, except in the project `quick-seeds` of vitest.config.ts.

export const isFullRun = process.env.ENSEMBLE_SEEDS !== 'few';

/** How many of `count` random runs to make. At least one. */
export const shareOf = (count: number): number => (isFullRun ? count : Math.ceil(count / 100));

/** The share of the `count` seeds that begin with `first`. */
export const seedsOf = (count: number, first = 1): readonly number[] =>
  Array.from({ length: shareOf(count) }, (_, i) => first + i);
