import { oncePer } from '../../../engine/kernel/once-per';

/** Counts only once for each world and key. Every card asks about the same few values and slots. */
export function oncePerWorld<W extends object, K, V>(
  count: (world: W, key: K) => V | null,
): (world: W, key: K) => V | null {
  const knownIn = oncePer((_: W) => new Map<K, V | null>());
  return (world, key) => {
    const known = knownIn(world);
    if (!known.has(key)) known.set(key, count(world, key));
    return known.get(key) ?? null;
  };
}
