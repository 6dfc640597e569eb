import type { Era } from '../../engine/contract/story';
import type { Translate } from '../../engine/i18n/translator';
import { type Instant, instant } from '../../engine/kernel/ids';
import type { Sentence } from '../../engine/kernel/sentence';
import { at, lowerBound } from '../../engine/kernel/vector';
import { lengthOf, secondAt } from '../../engine/story/reading';
import type { Lane } from '../../engine/story/telling';
import type { ToldRun } from '../../state/player/story/told-run';
import { chapterAt } from '../caption/chapters';
import { newestPaint } from '../stage/era-colour';

/** A chapter on the slider. */
export interface Segment {
  readonly title: Sentence | null;
  readonly start: Instant;
  /** In seconds of the reader. */
  readonly from: number;
  readonly to: number;
  /** Null if the user has not got there yet. */
  readonly era: Era | null;
}

/** `lastSeen` is the position of the furthest scene that the user has seen. No colour comes from a later one. */
export function segmentsOf({ chapters, reading, telling }: ToldRun, lastSeen: number): readonly Segment[] {
  const seen = at(telling.scenes, lastSeen);
  const reached = chapterAt(chapters, lastSeen);
  return chapters.flatMap(({ title, scenes }, i) => {
    const [first, middle, next] = [scenes[0], scenes[Math.floor((scenes.length - 1) / 2)], chapters[i + 1]?.scenes[0]];
    if (first === undefined || middle === undefined || seen === undefined) return [];
    const to = next === undefined ? lengthOf(reading) : secondAt(reading, next.at);
    const era = i > reached ? null : eraAt(telling.lanes, instant(Math.min(middle.at, seen.at)));
    return { title, start: first.at, from: secondAt(reading, first.at), to, era };
  });
}

/** A chapter that lies ahead has a neutral name, because its title could tell the outcome. For a phase, the two are the same. */
export function nameOf({ title, era }: Segment, t: Translate): string {
  if (title === null) return '';
  return t(era === null ? { ...title, id: `${title.id}.ahead`, defaultText: t('story.chapter.later') } : title);
}

/** The colour of the newest leader. Without a leader, it is vacant as long as somebody looks for one. */
function eraAt(lanes: readonly Lane[], when: Instant): Era {
  const places = lanes
    .flatMap(({ spans }) => at(spans, Math.max(0, lowerBound(spans, (span) => span.at > when) - 1))?.place ?? [])
    .filter(({ life }) => life === 'up');
  const leaders = places.filter(({ role }) => role === 'leads');
  const deciding = leaders.length > 0 ? leaders : places;
  return deciding.some(({ era }) => era === 'vacant') ? 'vacant' : newestPaint(deciding);
}

/** The chapters from `first` up to `end`, without it. */
export interface Part {
  readonly first: number;
  readonly end: number;
  /** It opens a list, and has no name. */
  readonly isFolded: boolean;
}

/** The `most` chapters around `centre` each have a part of the slider. All earlier ones share one, and so do all later ones. */
export function partsAround(count: number, centre: number, most: number): readonly Part[] {
  const from = Math.max(0, Math.min(centre - Math.floor(most / 2), count - most));
  const own = Array.from({ length: Math.min(most, count) + 1 }, (_, i) => from + i);
  const edges = [...new Set([0, ...own, count])];
  return edges.slice(1).map((end, i) => ({ first: edges[i] ?? 0, end, isFolded: end <= from || end > from + most }));
}

/** Where a value is between two others, from 0 to 1. */
export const shareOf = (value: number, from: number, to: number): number =>
  to <= from ? 1 : Math.min(1, Math.max(0, (value - from) / (to - from)));
