import type { ViewName } from '../../engine/story/view-facts';

/** The views that keep their tab longest, the most important first. */
const preferred: readonly ViewName[] = ['states', 'messages', 'znodes', 'logs', 'inside', 'network'];

/** The offered views that get one of `room` tabs. The open view always has one. */
export function tabbedViews(offered: readonly ViewName[], room: number, open: ViewName | null): readonly ViewName[] {
  if (offered.length <= room) return offered;
  const ranked = [...new Set([...preferred, ...offered])].filter((name) => offered.includes(name)).slice(0, room);
  // The first two are the same for all protocols, and the others follow in the order of their keys.
  const tabs = [...ranked.slice(0, 2), ...offered.filter((name) => ranked.indexOf(name) >= 2)];
  return open === null || room === 0 || tabs.includes(open) ? tabs : tabs.with(-1, open);
}
