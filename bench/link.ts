import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { currentRevision } from '../src/engine/kernel/revision';
import { linkOf } from '../src/engine/sharing/link';
import type { SavedRun } from '../src/engine/sharing/saved-run';

/** The newest revision of the engine that both checkouts have. A page refuses a newer link, and shows its first run instead. */
export async function commonRevision(against: string | undefined): Promise<number> {
  if (against === undefined) return currentRevision;
  const other = await import(pathToFileURL(join(against, 'src/engine/kernel/revision.ts')).href);
  return Math.min(currentRevision, other.currentRevision);
}

/** A link to a run that has the same steps in that revision. */
export async function linkIn(revision: number, saved: SavedRun): Promise<string> {
  const made = await linkOf({ ...saved, revision }, '');
  if (!made.ok) throw new Error(`the run has a link: ${made.problem.id}`);
  return made.link;
}
