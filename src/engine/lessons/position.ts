import type { PerformedLesson, PerformedStop } from './perform-lesson';
import type { Stretch } from './staging';

/** Where a reader or an audience is in a lesson. */
export interface Position {
  /** From 0. */
  readonly stop: number;
  /** Whether the second stretch of the stop shows: the answer, the way to the goal, or the other run. */
  readonly isTurned: boolean;
}

export const stretchOf = (stop: PerformedStop, isTurned: boolean): Stretch =>
  isTurned && 'second' in stop ? stop.second : stop.stretch;

/** Whether it shows a run, a history or a chart, and not only its text. */
export const hasPicture = ({ hasNoRun, chart }: PerformedStop): boolean => !hasNoRun || chart !== undefined;

/** Whether the stop waits for an answer, so that nothing may show what comes next. */
export const isAsking = (stop: PerformedStop, isTurned: boolean): boolean => stop.kind === 'predict' && !isTurned;

/** Where a press of the clicker leads. Null at either end. */
export function positionAfter({ stops }: PerformedLesson, { stop, isTurned }: Position, way: 1 | -1): Position | null {
  const all = stops.flatMap((each, i) =>
    ('second' in each ? [false, true] : [false]).map((is) => ({ stop: i, isTurned: is })),
  );
  return all[all.findIndex((each) => each.stop === stop && each.isTurned === isTurned) + way] ?? null;
}

/** Whether the reader must find something out, which the next stop can give away. */
export const isTask = ({ kind }: PerformedStop): boolean => kind === 'predict' || kind === 'try';

/** How many stops a reader sees: up to the first task without an answer. Those before `opened` do not hold the reader up. */
export function stopsInSight(
  { stops }: PerformedLesson,
  opened: number,
  isAnswered: (stop: number) => boolean,
): number {
  const waiting = stops.findIndex((stop, i) => i >= opened && isTask(stop) && !isAnswered(i));
  return waiting === -1 ? stops.length : waiting + 1;
}
