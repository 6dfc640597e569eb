import { useEffect, useState } from 'react';

export interface Loaded<Data> {
  /** Null until it has arrived. */
  readonly data: Data | null;
  readonly hasFailed: boolean;
}

const nothing = { data: null, hasFailed: false };

/**
 * Loads data that a view can do without, so it neither suspends nor throws. `load` must keep its identity, and null loads nothing.
 * After a failure, another `occasion` tries again.
 */
export function useLoaded<Data>(load: (() => Promise<Data>) | null, occasion?: unknown): Loaded<Data> {
  const [last, setLast] = useState<Loaded<Data> & { readonly by: unknown }>({ ...nothing, by: null });
  const loaded = last.by === load ? last : nothing;
  const isMissing = loaded.data === null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: an occasion only starts another attempt
  useEffect(() => {
    if (load === null || !isMissing) return;
    let isWanted = true;
    load().then(
      (data) => isWanted && setLast({ by: load, data, hasFailed: false }),
      () => isWanted && setLast({ by: load, data: null, hasFailed: true }),
    );
    return () => {
      isWanted = false;
    };
  }, [load, isMissing, occasion]);
  return loaded;
}
