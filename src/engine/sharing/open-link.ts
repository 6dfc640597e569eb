import type { Known } from './archive';
import { type Linked, readLink } from './link';
import { reopenPlace } from './place';
import { type Reopened, reopen } from './reopen';

/** Opens the run of an address. Null if the address does not contain one. */
export async function openLink(
  address: { readonly hash: string; readonly search: string },
  known: Known,
): Promise<Reopened | null> {
  return openLinked(await readLink(address), known);
}

/** Opens a link that `readLink` has read. */
export function openLinked(linked: Linked, known: Known): Reopened | null {
  switch (linked.type) {
    case 'nothing':
      return null;
    case 'run':
      return reopen(linked.saved, known);
    case 'place':
      return reopenPlace(linked.place, known);
    case 'problem':
      return { ok: false, problem: linked.problem };
  }
}
