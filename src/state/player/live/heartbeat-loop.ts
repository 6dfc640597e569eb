import type { ProtocolEntry } from '../../../engine/contract/entry';
import type { Instant } from '../../../engine/kernel/ids';
import { runLimits } from '../../../engine/kernel/limits';
import { runTo } from '../../../engine/kernel/run';
import { slice } from '../../../engine/kernel/vector';
import { isRunning } from '../../../engine/kernel/world';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { worldOf } from '../../../engine/runs/selectors';
import { endOf, stepBefore } from '../../../engine/runs/timeline';
import { type Interval, legsOf, roundsOf } from '../../../engine/story/pacing';
import { type Scale, usualLatency } from '../../../engine/story/reading';
import { type Telling, tell } from '../../../engine/story/telling';

/** A copy of a quiet run, a few rounds of heartbeats longer. The scale begins at the end of the run. */
export interface HeartbeatLoop extends Scale {
  readonly trace: AnyTrace;
  /** After the end of the scale, the loop goes on from here. */
  readonly again: Instant;
}

export const [fewestRounds, mostRounds] = [3, 14];
export const [stepsInPart, mostSteps] = [16, 800];

/** Null if the next rounds bring news, or if no heartbeat follows. */
export function heartbeatLoop(run: AnyTrace, { story }: ProtocolEntry): HeartbeatLoop | null {
  const [told, usual, end] = [tell(run, story), usualLatency(run), endOf(run)];
  const most = Math.min(run.steps.length + mostSteps, runLimits.steps - stepsInPart);
  let trace = run;
  let rounds: readonly Interval[] = [];
  while (rounds.length < mostRounds && trace.steps.length < most) {
    const longer = runTo(trace, trace.steps.length + stepsInPart);
    const telling = tell(longer, story);
    if (longer === trace || longer.violations !== run.violations || hasNews(telling, told)) return null;
    trace = longer;
    rounds = roundsOf(slice(telling.pulses, told.pulses.length), usual);
  }
  const starts = rounds.map(({ from }) => from).filter((from) => from > end);
  const seam = smoothestSeam(trace, starts);
  if (seam === null) return null;
  const [seconds, instants] = [[0], [end]];
  for (const { to, least } of legsOf({ from: end, to: seam.to }, rounds, usual)) {
    seconds.push((seconds.at(-1) ?? 0) + least);
    instants.push(to);
  }
  return { trace, seconds, instants, again: seam.from };
}

const hasNews = ({ scenes, lanes, flights }: Telling, before: Telling): boolean =>
  scenes !== before.scenes ||
  lanes !== before.lanes ||
  [...slice(flights, before.flights.length)].some(({ tokens }) => tokens.length > 0);

/** The two rounds before which the timers are most alike, so that the rings hardly jump when the loop starts again. */
export function smoothestSeam(trace: AnyTrace, starts: readonly Instant[]): Interval | null {
  const moments = starts.map((at) => ({ at, timers: timersBefore(trace, at) }));
  const seams = moments.flatMap((first, i) =>
    moments.slice(i + fewestRounds).map((second) => {
      const jumps = [...first.timers].map(([name, left]) => Math.abs(left - (second.timers.get(name) ?? 0)));
      return { from: first.at, to: second.at, jump: Math.max(0, ...jumps) };
    }),
  );
  return seams.sort((a, b) => a.jump - b.jump)[0] ?? null;
}

/** What each timer has left. */
const timersBefore = (trace: AnyTrace, when: Instant): ReadonlyMap<string, number> =>
  new Map(
    worldOf(trace, stepBefore(trace, when))
      .processes.filter(isRunning)
      .filter(({ status }) => status === 'up')
      .flatMap(({ id, timers }) => Object.entries(timers).map(([name, { due }]) => [`${id} ${name}`, due - when])),
  );
