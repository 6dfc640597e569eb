export type Bytes = Uint8Array<ArrayBuffer>;

/** Files by their ids. A call rejects if the storage is blocked or full. */
export interface FileDatabase {
  get(id: string): Promise<Bytes | null>;
  /** Resolves once the file is on the disk. */
  put(id: string, bytes: Bytes): Promise<void>;
  /** Removes all other files. No other call, in any tab, runs between `needed` and the removal. */
  keepOnly(needed: () => ReadonlySet<string>): Promise<void>;
}

/** It stores bytes, because a private window of Safari refuses a `Blob`. */
export const browserDatabase: FileDatabase = {
  get: async (id) => (await transact<Bytes | undefined>('readonly', (files) => files.get(id))) ?? null,
  put: async (id, bytes) => {
    await transact('readwrite', (files) => {
      const count = files.count(id);
      count.onsuccess = () => {
        if (count.result === 0) files.put(bytes, id);
      };
      return count;
    });
  },
  keepOnly: async (needed) => {
    await transact('readwrite', (files) => {
      const keys = files.getAllKeys();
      keys.onsuccess = () => {
        const kept = needed();
        for (const id of keys.result) if (!kept.has(String(id))) files.delete(id);
      };
      return keys;
    });
  },
};

/** Each call has its own connection, because browsers close that of a tab in the background. */
async function transact<Result>(
  mode: IDBTransactionMode,
  ask: (files: IDBObjectStore) => IDBRequest<Result>,
): Promise<Result> {
  const database = await new Promise<IDBDatabase>((resolve, reject) => {
    const request = indexedDB.open('ensemble-files');
    request.onupgradeneeded = () => request.result.createObjectStore('files');
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
  return new Promise<Result>((resolve, reject) => {
    const transaction = database.transaction('files', mode, { durability: 'strict' });
    const request = ask(transaction.objectStore('files'));
    transaction.oncomplete = () => resolve(request.result);
    transaction.onabort = () => reject(transaction.error);
  }).finally(() => database.close());
}
