import { groupBy } from '../../../engine/kernel/group-by';
import type { Lines, Seen } from './lines';

/** A line each of two logs with one id, of which the first begins while the other goes on. A copy of a log is no second server. */
export const twinsOf = (log: Lines): readonly (readonly [later: Seen, earlier: Seen])[] =>
  log.named.flatMap((id) => {
    const parts = [...groupBy(log.of(id), ({ part }) => part).values()];
    return parts.slice(1).flatMap((later, i) => {
      const earlier = parts[i] ?? [];
      const [a, b] = [earlier, later].map(
        (events) => events.find(({ kind }) => kind === 'listens') ?? events.find(({ kind }) => kind === 'looking'),
      );
      const isOverlap = a && b && b.at < (earlier.at(-1)?.until ?? 0);
      return isOverlap && !isCopy(earlier, later) ? [[b, a] as const] : [];
    });
  });

/** Whether most lines of the later log are in the earlier one too, with the same pauses between them. */
function isCopy(earlier: readonly Seen[], later: readonly Seen[]): boolean {
  const prints = (events: readonly Seen[]): readonly string[] =>
    events.slice(1).map((event, i) => `${event.kind} ${event.at - (events[i]?.at ?? 0)}`);
  const [theirs, others] = [new Set(prints(earlier)), prints(later)];
  return others.filter((print) => theirs.has(print)).length * 2 > others.length;
}
