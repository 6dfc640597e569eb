import { type Instant, instant } from '../kernel/ids';
import { at, lowerBound, toArray } from '../kernel/vector';
import type { AnyTrace } from '../runs/any-trace';
import type { Scene, Telling } from '../story/telling';
import type { NarrationOptions } from './narration';

/** The scene before the act that the scenario names, else before the first fault. If a note is earlier, before the first act. */
export function openingScene(
  { interventions }: AnyTrace,
  { scenes }: Telling,
  { opensBeforeAct, notes }: NarrationOptions,
): Scene | null {
  const acts = toArray(interventions);
  const first = acts[0]?.step ?? 0;
  const fault = acts.find(({ act }) => /^(crash|die|cut|partition)$/.test(act.type))?.step ?? first;
  const named = opensBeforeAct === null ? undefined : acts[opensBeforeAct - 1]?.step;
  const point = named ?? [fault, first].find((step) => notes.every((note) => note.step >= step));
  return point === undefined ? null : (at(scenes, lowerBound(scenes, ({ step }) => step >= point) - 1) ?? null);
}

/** The instant at which the page opens a run with this scene. */
export const startAt = (opening: Scene, trace: AnyTrace): Instant => instant(Math.max(opening.at, lastBootOf(trace)));

/** A sentence can begin before all processes run. */
export const lastBootOf = ({ steps, setup }: AnyTrace): number => at(steps, setup.processes.length - 1)?.at ?? 0;
