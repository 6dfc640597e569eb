import type { LessonTopics } from '../../../engine/contract/lesson-topics';
import { last, lowerBound, slice } from '../../../engine/kernel/vector';
import { currentTrace } from '../../../engine/runs/selectors';
import type { PlayerState } from '../contract';
import { toldRun } from './told-run';

/** The id of the lesson about the last act and what has come of it, or null. `topics` has those of each protocol. */
export function lessonAfterAct(state: PlayerState, topics: Readonly<Record<string, LessonTopics>>): string | null {
  const from = last(currentTrace(state).interventions)?.step ?? 0;
  const { scenes } = toldRun(state).telling;
  const first = lowerBound(scenes, ({ step }) => step >= from);
  const told = new Set(Array.from(slice(scenes, first), ({ claim }) => claim.kind));
  const lessons = Object.entries(topics[state.entry.protocol.id] ?? {});
  return lessons.find(([, kinds]) => kinds.some((kind) => told.has(kind)))?.[0] ?? null;
}
