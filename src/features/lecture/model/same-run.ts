import type { PerformedLesson } from '../../../engine/lessons/perform-lesson';
import type { Stretch } from '../../../engine/lessons/staging';
import { fingerprint } from '../../../engine/sharing/fingerprint';
import { isSame } from '../../../engine/trace-formats/difference';
import type { Lecture } from './lecture';

interface PerformedLecture {
  readonly lecture: Lecture;
  readonly lesson: PerformedLesson;
}

const isSameStretch = (one: Stretch, other: Stretch): boolean =>
  one.entry === other.entry &&
  one.from === other.from &&
  one.to === other.to &&
  fingerprint(one.trace.steps) === fingerprint(other.trace.steps) &&
  isSame(one.trace.setup, other.trace.setup);

/** A talk starts its picture again for each new stretch. So the stop at `at` keeps those that an edit has not changed. */
export function withSameRun(before: PerformedLecture, after: PerformedLecture, at: number): PerformedLecture {
  const old = before.lesson.stops[before.lecture.stops.findIndex(({ id }) => id === after.lecture.stops[at]?.id)];
  const stop = after.lesson.stops[at];
  if (old === undefined || stop?.kind !== old.kind) return after;
  const kept = (one: Stretch, other: Stretch): Stretch => (isSameStretch(one, other) ? one : other);
  const second = 'second' in old && 'second' in stop ? { second: kept(old.second, stop.second) } : {};
  const stops = after.lesson.stops.with(at, { ...stop, stretch: kept(old.stretch, stop.stretch), ...second });
  return { ...after, lesson: { ...after.lesson, stops } };
}
