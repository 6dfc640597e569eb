import { type Instant, instant, type StepIndex } from '../../../engine/kernel/ids';
import { runLimits } from '../../../engine/kernel/limits';
import { extend } from '../../../engine/kernel/run';
import type { Sentence } from '../../../engine/kernel/sentence';
import { at, lowerBound } from '../../../engine/kernel/vector';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import type { Place } from '../../../engine/runs/place-at';
import { instantOf, lastStep } from '../../../engine/runs/timeline';
import { usedLast } from './used-last';

/** The page shows a warning at this length. */
export const manySteps = 90_000;
export const manyStepsWarning: Sentence = { id: 'playing.manySteps', values: {} };
/** Most steps in one frame, so that the page stays responsive. */
export const maxStepsPerFrame = 1_000;

/** Why playing stops without the user. */
export type Halt = 'end' | 'limit' | 'violation' | 'breakpoint';
export interface Advance {
  readonly places: readonly Place[];
  readonly halt: Halt | null;
  /** The run that stopped. Null if none or all did. */
  readonly halted: number | null;
}

/** Callbacks for runs that move together. `run` is the number of the run. */
export interface Course {
  /** The pace to the next step of any run, in virtual microseconds a millisecond. */
  paceOf(places: readonly Place[], next: Instant): number;
  isStop(run: number, place: Place): boolean;
}

/**
 * Plays runs together for `wallMs` of wall time. They are always at the same instant. The pace changes only at a step. A run
 * grows only when the playhead reaches its end.
 */
export function advance(from: readonly Place[], wallMs: number, { paceOf, isStop }: Course): Advance {
  let places = from;
  let left = wallMs;
  for (let made = 0; made < maxStepsPerFrame; made++) {
    const ahead = nextOf(places);
    if (typeof ahead === 'string') return { places, halt: ahead, halted: null };
    const { at: when } = ahead;
    const playhead = places[0]?.playhead ?? when;
    const pace = paceOf(places, when);
    const reach = playhead + left * pace;
    if (reach < when)
      return { places: places.map((place) => ({ ...place, playhead: instant(reach) })), halt: null, halted: null };
    left = Math.max(0, left - (when - playhead) / pace);
    const before = places;
    places = steppedTo(places, ahead);
    const isNew = ({ step }: Place, run: number): boolean => step !== before[run]?.step;
    // Next to another run, only the first alarm stops. Later ones would keep the reader from seeing how the other run ends.
    const broken = places.findIndex(
      ({ trace, step }, run) =>
        step !== before[run]?.step && (from[1] ? at(trace.violations, 0)?.step === step : isBroken(trace, step)),
    );
    if (broken >= 0) return { places, halt: 'violation', halted: broken };
    const stop = places.findIndex((place, run) => isNew(place, run) && isStop(run, place));
    if (stop >= 0) return { places, halt: 'breakpoint', halted: stop };
  }
  return { places, halt: null, halted: null };
}

/** The next step of each run, and the instant of the earliest one. */
export interface Ahead {
  readonly next: readonly (Place | 'end' | 'limit')[];
  readonly at: Instant;
}

/** Finds the next steps. Returns the reason if no run has one, or if a run is too long. */
export function nextOf(places: readonly Place[]): Ahead | 'end' | 'limit' {
  const next = places.map(({ trace, step }) => nextPlace(trace, step));
  if (next.includes('limit')) return 'limit';
  let at: Instant | null = null;
  for (const place of next) if (typeof place !== 'string' && (at === null || place.playhead < at)) at = place.playhead;
  return at === null ? 'end' : { next, at };
}

/** Moves all runs to the instant of the next step. */
export const steppedTo = (places: readonly Place[], { next, at }: Ahead): readonly Place[] =>
  places.map((place, run) => {
    const own = next[run];
    return own !== undefined && typeof own !== 'string' && own.playhead === at ? own : { ...place, playhead: at };
  });

/** The position one step later. If the run ends here, this adds a step, or returns the reason why there is none. */
export function nextPlace(trace: AnyTrace, step: StepIndex): Place | 'end' | 'limit' {
  const known = (step + 1) as StepIndex;
  if (known <= lastStep(trace)) return { trace, playhead: instantOf(trace, known), step: known };
  if (trace.steps.length >= runLimits.steps) return 'limit';
  const longer = peek(trace);
  return longer === null ? 'end' : { trace: longer, playhead: instantOf(longer, known), step: known };
}

export function isBroken(trace: AnyTrace, step: StepIndex): boolean {
  const position = lowerBound(trace.violations, (violation) => violation.step >= step);
  return at(trace.violations, position)?.step === step;
}

/** Cache one entry for each of two runs. More entries would keep every later version of an old run in memory. */
let peeked: readonly { readonly trace: AnyTrace; readonly longer: AnyTrace | null }[] = [];

/** Computes the next step once, although every frame asks for it. */
function peek(trace: AnyTrace): AnyTrace | null {
  const found = peeked.find((known) => known.trace === trace) ?? { trace, longer: extend(trace) };
  peeked = usedLast(peeked, found);
  return found.longer;
}
