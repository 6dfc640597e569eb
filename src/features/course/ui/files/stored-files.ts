import { type Bytes, browserDatabase } from './file-database';

const unsaved = new Map<string, Bytes>();

/** Stores a file, and returns its id. If the browser refuses it, the file stays in memory. */
export async function putFile(bytes: Bytes): Promise<string> {
  const { fileId } = await import('../../../../engine/lessons/file-id');
  const id = fileId(bytes);
  await browserDatabase.put(id, bytes).catch(() => unsaved.set(id, bytes.slice()));
  return id;
}

/** A copy of the file, or null if this browser does not have it. */
export const getFile = async (id: string): Promise<Bytes | null> =>
  unsaved.get(id)?.slice() ?? browserDatabase.get(id).catch(() => null);
