import { join } from 'node:path';
import type { Bench } from '../groups/context';
import { type Pages, withBrowser } from './served';

/** Serves this version's page, and that of `--against` if there is one, each to its own browser. */
export async function withBothVersions<T>(
  bench: Bench,
  measure: (own: Pages, other?: Pages) => Promise<T>,
): Promise<T> {
  const { root, against } = bench;
  return withBrowser(root, await bench.page(), (own) =>
    against === undefined ? measure(own) : withBrowser(root, join(against, 'dist'), (other) => measure(own, other)),
  );
}
