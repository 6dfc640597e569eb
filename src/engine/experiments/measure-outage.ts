import type { Instant } from '../kernel/ids';
import { emptyVector, last, push } from '../kernel/vector';
import type { Work } from '../runs/work';
import { outageOf, shortestService } from '../story/outage';
import type { Trial } from './experiment';
import { lastAct, type Recording, runUntil, withLines } from './recording';

/** It runs after every step. Without a leader, `availability` would also find out who can win, which takes long. */
export const isWritable = ({ entry, trace }: Pick<Recording, 'entry' | 'trace'>): boolean =>
  entry.dialect.roles.leader?.(trace.head.world) !== null &&
  entry.story.receipts?.availability?.(trace.head.world) === 'writable';

/** Strikes a cluster that takes writes, and measures the outage that Play shows for this run. */
export function* measureOutage(
  ready: Recording,
  fault: string,
  { seed, limitMs }: { readonly seed: number; readonly limitMs: number },
): Work<Trial> {
  const struck = withLines(ready, fault);
  const { entry } = struck;
  const shortest = shortestService(struck.trace.setup.timing);
  let writable = push(emptyVector<Instant>(), ready.trace.head.world.now);
  const { recording, isReached } = yield* runUntil(struck, 1000 * limitMs + shortest, (trace, nextAt) => {
    const isNow = isWritable({ entry, trace });
    if (isNow !== (writable.length % 2 === 1)) writable = push(writable, trace.head.world.now);
    return isNow && nextAt - (last(writable) ?? 0) >= shortest;
  });
  const outage = isReached ? outageOf(recording.trace, entry, { writable }) : null;
  const ms = outage?.state === 'over' ? (outage.to - outage.from) / 1000 : null;
  return { recording, dots: [{ seed, act: lastAct(struck), ms }] };
}
