import { fileId } from '../../../engine/lessons/file-id';
import { replacePictures } from '../../../engine/lessons/pictures';
import type { TabFiles } from '../../course/ui/files/tab-files';
import { referenceTo, withStoredPictures } from '../model/stored-text';

/** The stored pictures in memory, so that a lecture is read and saved without waiting for the database. */
export interface PictureCache {
  /** Replaces only the pictures that are on the disk. */
  withReferences(text: string): string;
  withPictures(text: string): string;
  load(ids: readonly string[]): Promise<void>;
  store(sources: readonly string[]): Promise<void>;
  /** Leases these files, and notices the pictures that the browser has lost. */
  lease(ids: readonly string[]): Promise<void>;
}

export function pictureCache(files: TabFiles): PictureCache {
  const sourceById = new Map<string, string>();
  const idBySource = new Map<string, string>();
  const onDisk = new Set<string>();
  const remember = (id: string, source: string): void => {
    sourceById.set(id, source);
    idBySource.set(source, id);
  };
  const loadOne = async (id: string): Promise<void> => {
    const source = await files.get(id);
    if (typeof source !== 'string') return;
    remember(id, source);
    onDisk.add(id);
  };
  return {
    withReferences: (text) =>
      replacePictures(text, (source) => {
        const id = idBySource.get(source);
        return id !== undefined && onDisk.has(id) ? referenceTo(id) : source;
      }),
    withPictures: (text) => withStoredPictures(text, sourceById),
    load: async (ids) => {
      await Promise.all([...new Set(ids)].filter((id) => !sourceById.has(id)).map(loadOne));
    },
    store: async (sources) => {
      for (const source of sources) {
        const id = idBySource.get(source) ?? fileId(new TextEncoder().encode(source));
        remember(id, source);
        if (!onDisk.has(id) && (await files.put(id, source))) onDisk.add(id);
      }
    },
    lease: async (ids) => {
      const expected = [...onDisk];
      const found = new Set((await files.lease(ids)) ?? expected);
      for (const id of expected) if (!found.has(id)) onDisk.delete(id);
    },
  };
}
