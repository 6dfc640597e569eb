import type { Shelf } from '../../../engine/sharing/shelf';
import type { TabFiles } from '../../course/ui/files/tab-files';
import { lectureKey } from '../model/lecture-shelf';

const closedKey = 'files.closed:';

/** A page that closes does not wait for the database, so it leaves a mark for the next visit. */
export function endLease(shelf: Shelf, files: TabFiles): void {
  try {
    if (files.hasLease()) shelf.write(closedKey + files.tab, true);
  } catch {
    // The lease expires by itself.
  }
}

/** Removes the PDFs and pictures that no lecture and no open tab needs. A damaged or newer record keeps its files too. */
export async function removeUnusedFiles(shelf: Shelf, files: TabFiles): Promise<void> {
  const named = (): readonly string[] =>
    shelf.keys(lectureKey).flatMap((key) => JSON.stringify(shelf.read(key)).match(/[\da-f]{64}/g) ?? []);
  try {
    const marks = shelf.keys(closedKey);
    const closedTabs = marks.map((key) => key.slice(closedKey.length));
    if (await files.sweep(closedTabs, named)) for (const key of marks) shelf.remove(key);
  } catch {
    // Without the lectures, any file might be needed.
  }
}
