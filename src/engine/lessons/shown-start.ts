import { type Instant, instant } from '../kernel/ids';
import { slice } from '../kernel/vector';
import { lastStep, stepAt } from '../runs/timeline';
import type { Stretch } from './staging';

/** The instant of the first picture of a stretch. The processes that start with the run are running in it. */
export function shownStart({ trace, from, to }: Stretch): Instant {
  let start: number = from;
  for (const { index, at, occurrence } of slice(trace.steps)) {
    // The steps that are due at the beginning take a microsecond each.
    if (at > index + 1) break;
    if (occurrence.type === 'boot' || (occurrence.type === 'act' && occurrence.act.type === 'start'))
      start = Math.max(start, at);
  }
  return instant(Math.min(start, to));
}

/** The steps of a stretch, including both ends. If there are none, `from` is greater than `to`. */
export function shownSteps(stretch: Stretch): { readonly from: number; readonly to: number } {
  const [start, to] = [shownStart(stretch), lastStep(stretch.trace)];
  const before = start < stretch.to ? stepAt(stretch.trace, start) : to;
  // After a wait, an act has the very instant at which its stretch begins.
  const isOwn = [...slice(stretch.trace.interventions)].some(
    ({ step, at }) => step === before && at === stretch.from && at === start,
  );
  return { from: isOwn ? before : before + 1, to };
}
