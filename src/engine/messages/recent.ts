/** Enough for two compared runs, a live one and an export. */
const capacity = 4;

/** Looks a value up in a small cache, which forgets the one that was used longest ago. */
export function findOrAdd<T>(cache: T[], fits: (value: T) => boolean, create: () => T): T {
  const found = cache.find(fits) ?? create();
  cache.splice(0, capacity, found, ...cache.filter((other) => other !== found).slice(0, capacity - 1));
  return found;
}
