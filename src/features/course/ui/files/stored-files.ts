import { type Bytes, browserDatabase } from './file-database';
import { type TabFiles, tabFiles } from './tab-files';

export const browserFiles: TabFiles = tabFiles(browserDatabase, Math.random().toString(36).slice(2), Date.now);

/** Fires `put` when this tab has got a file. */
export const fileEvents: EventTarget = new EventTarget();

/** Stores a file, and returns its id. If the browser refuses it, the file stays in memory. */
export async function putFile(bytes: Bytes): Promise<string> {
  const { fileId } = await import('../../../../engine/lessons/file-id');
  const id = fileId(bytes);
  await browserFiles.put(id, bytes);
  fileEvents.dispatchEvent(new Event('put'));
  return id;
}

/** A copy of the file, or null if this browser does not have it. */
export async function getFile(id: string): Promise<Bytes | null> {
  const content = await browserFiles.get(id);
  return typeof content === 'string' ? null : content;
}
