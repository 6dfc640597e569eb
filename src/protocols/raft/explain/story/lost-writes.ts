import { isOutsideAssumptions } from '../../../../engine/kernel/assumptions';
import { isShipped } from '../../../../engine/kernel/code';
import { worldAt } from '../../../../engine/kernel/run';
import { toArray } from '../../../../engine/kernel/vector';
import { nameIn, processOf } from '../../../../engine/kernel/world';
import { about } from '../../../shared/story';
import { isWrite } from '../../model/commands';
import { hasEntry, type Log } from '../../model/log';
import { contextOf } from '../cluster';
import { entryName } from './entry-name';
import type { Event } from './event';
import type { Claim } from './kinds';
import { hasCopy } from './receipts';
import { claimOf, fact } from './say';

/**
 * The writes that are gone for good after a leader has committed its first own entry: another leader took them and died, and this one
 * does not have them. `since` is the term of the last entry that was committed before.
 */
export function lostWrites({ past, world, actor }: Event, log: Log, since: number): Claim | null {
  if (!isShipped(past.setup)) return null;
  const term = contextOf(processOf(world, actor))?.stable.term ?? 0;
  // Outside Raft's assumptions, a committed entry can be missing too, and any copy can bring a write back.
  const isInside = !isOutsideAssumptions(past);
  const lost = toArray(world.requests).flatMap(({ id, request, target, step, outcome }) => {
    if (!isWrite(request) || outcome?.type !== 'lost') return [];
    const taken = contextOf(processOf(worldAt(past, step), target))?.waiting.find((each) => each.request === id);
    if (taken === undefined || taken.term < since || taken.term >= term) return [];
    const entry = { ...taken, command: request };
    const isKept = taken.index <= log.base.index || (isInside ? hasEntry(log, entry) : hasCopy(world, entry));
    return isKept ? [] : [entryName(request, taken.term)];
  });
  const newest = lost.at(-1);
  if (newest === undefined) return null;
  const count = lost.length;
  const fate = isInside ? 'uncommitted' : 'gone';
  return claimOf(
    'lostWrites',
    null,
    { ...newest, count, fate },
    {
      because: fact('because.lostWrites', { name: nameIn(world, actor), count }),
      about: about(actor),
    },
  );
}
