/** Saved records by name. Reading and writing can throw: the storage might be forbidden or full. */
export interface Shelf {
  read(key: string): unknown;
  write(key: string, value: unknown): void;
  remove(key: string): void;
  /** All keys that begin like this, sorted. */
  keys(start: string): readonly string[];
}

const prefix = 'ensemble.';

/** Uses local storage, because a page that closes does not wait for a database and would lose its last writes. */
export function browserShelf(storage: () => Storage): Shelf {
  const read = (name: string): unknown => parsed(storage().getItem(name));
  return {
    read: (key) => read(prefix + key),
    write: (key, value) => storage().setItem(prefix + key, JSON.stringify(value)),
    remove: (key) => storage().removeItem(prefix + key),
    keys: (start) =>
      Object.keys(storage())
        .filter((name) => name.startsWith(prefix + start))
        .map((name) => name.slice(prefix.length))
        .sort(),
  };
}

/** The text itself if it is damaged: the caller decides what to do with it. */
function parsed(text: string | null): unknown {
  try {
    return text === null ? undefined : JSON.parse(text);
  } catch {
    return text;
  }
}
