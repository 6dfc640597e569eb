import type { ProtocolEntry } from '../../../engine/contract/entry';
import { type Instant, instant } from '../../../engine/kernel/ids';
import { runLimits } from '../../../engine/kernel/limits';
import { oncePer } from '../../../engine/kernel/once-per';
import { rewind, runTo, stepAt } from '../../../engine/kernel/run';
import { linkOf } from '../../../engine/kernel/timing-changes';
import { at, slice } from '../../../engine/kernel/vector';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { endOf, stepBefore } from '../../../engine/runs/timeline';
import { type Interval, roundsOf } from '../../../engine/story/pacing';
import { usualLatency } from '../../../engine/story/reading';
import { type Pulse, tell } from '../../../engine/story/telling';
import { fewestRounds, mostRounds, mostSteps, smoothestSeam, stepsInPart } from './heartbeat-loop';
import { nextPending } from './pending';

/** What a live cluster does next, on a copy of its run. */
export interface LiveStretch extends Interval {
  readonly trace: AnyTrace;
  /** The rounds of messages that the user watches. */
  readonly rounds: readonly Interval[];
  /** If nothing changes any more, the stretch repeats from here. Otherwise another one follows. */
  readonly again: Instant | null;
  /** The time that passes quickly, on the way to a distant event. */
  readonly rush: Interval | null;
  /** No sentence, lane or disk has changed after this instant. */
  readonly quietSince: Instant;
  /** With `lossy`, some of its messages cross a link that loses packets. */
  readonly traffic: 'none' | 'safe' | 'lossy';
}

/** The stretch after the end of a run. The page asks for it in every frame, to say whether the cluster is idle. */
export const firstStretch: (entry: ProtocolEntry) => (run: AnyTrace) => LiveStretch | null = oncePer(
  (entry: ProtocolEntry) => oncePer((run: AnyTrace) => stretchAfter(run, endOf(run), entry)),
);

/** Null if nothing is due, or if the run is full. A stretch ends at the first property that breaks. */
export function stretchAfter(run: AnyTrace, quietSince: Instant, entry: ProtocolEntry): LiveStretch | null {
  const trace = someRoundsLater(run);
  if (trace === run) return null;
  const rounds = roundsAfter(run, trace);
  const traffic = trafficAfter(run, trace);
  const stretch = { trace, from: endOf(run), to: endOf(trace), rounds, again: null, rush: null, quietSince, traffic };
  if (hasNews(run, trace, entry)) return { ...stretch, quietSince: stretch.to };
  const starts = rounds.map(({ from }) => from).filter((from) => from > stretch.from);
  const seam = smoothestSeam(trace, starts);
  if (seam === null || runTo(trace, trace.steps.length + 1) === trace) return stretch;
  const waited = waitForPending(run, stretch, entry) ?? waitForLoss(run, stretch, entry);
  if (waited === null) return { ...stretch, to: seam.to, again: seam.from };
  const watched = rounds.slice(0, fewestRounds);
  const to = endOf(waited);
  return { ...stretch, trace: waited, to, rounds: watched, rush: { from: watched.at(-1)?.to ?? stretch.from, to } };
}

/** Whether a run has no room for another stretch. */
export const isFull = ({ steps }: AnyTrace): boolean => steps.length >= runLimits.steps - stepsInPart;

const hasRoom = (run: AnyTrace, trace: AnyTrace): boolean =>
  trace.steps.length < run.steps.length + mostSteps && !isFull(trace);

function someRoundsLater(run: AnyTrace): AnyTrace {
  let trace = run;
  while (hasRoom(run, trace) && roundsAfter(run, trace).length < mostRounds) {
    const longer = runTo(trace, trace.steps.length + stepsInPart);
    const violation = at(longer.violations, run.violations.length);
    if (violation !== undefined) return rewind(longer, violation.step);
    if (longer === trace) return trace;
    trace = longer;
  }
  // The last round can be incomplete, and the stage labels a message only if it knows its arrival.
  const lastRound = roundsAfter(run, trace).at(mostRounds - 1);
  const end = lastRound === undefined ? -1 : stepBefore(trace, lastRound.from);
  return end >= run.steps.length ? rewind(trace, end) : trace;
}

/** Runs on towards a distant event, and stops shortly before it brings news. Null if none does, so that the stretch may loop. */
function waitForPending(run: AnyTrace, quiet: LiveStretch, entry: ProtocolEntry): AnyTrace | null {
  const timePerStep = (quiet.to - quiet.from) / (quiet.trace.steps.length - run.steps.length);
  // The run would be full before anything later happens.
  const horizon = quiet.from + timePerStep * (runLimits.steps - run.steps.length);
  let { trace } = quiet;
  while ((nextPending(trace, quiet.quietSince, entry) ?? horizon) < horizon) {
    const longer = runTo(trace, trace.steps.length + stepsInPart);
    if (longer === trace || !hasRoom(run, trace) || hasNews(trace, longer, entry)) return trace;
    trace = longer;
  }
  return null;
}

/** After so many steps without news, a lossy cluster loops too. With 30% loss, Raft has news after about a fifth of them. */
const mostQuietSteps = 3 * mostSteps;

/** Lost messages can end a timeout at any moment. This runs on, and stops shortly before such news. Null if it has waited enough. */
function waitForLoss(run: AnyTrace, quiet: LiveStretch, entry: ProtocolEntry): AnyTrace | null {
  if (quiet.traffic !== 'lossy' || run.steps.length - stepAt(run, quiet.quietSince) > mostQuietSteps) return null;
  let { trace } = quiet;
  while (hasRoom(run, trace)) {
    const longer = runTo(trace, trace.steps.length + stepsInPart);
    if (longer === trace || hasNews(trace, longer, entry)) break;
    trace = longer;
  }
  return trace;
}

function trafficAfter(run: AnyTrace, trace: AnyTrace): LiveStretch['traffic'] {
  const losses = [...slice(trace.steps, run.steps.length)].flatMap(({ occurrence }) => {
    if (occurrence.type !== 'lost' && occurrence.type !== 'event') return [];
    const source = occurrence.type === 'lost' ? occurrence : occurrence.event;
    return 'from' in source ? linkOf(trace.head.world, source.from, occurrence.process).loss : [];
  });
  return losses.some((loss) => loss > 0) ? 'lossy' : losses.length > 0 ? 'safe' : 'none';
}

function hasNews(before: AnyTrace, after: AnyTrace, { story }: ProtocolEntry): boolean {
  const [old, told] = [tell(before, story), tell(after, story)];
  return (
    told.scenes !== old.scenes ||
    told.lanes !== old.lanes ||
    after.violations.length > before.violations.length ||
    after.head.world.processes.some(({ disk }, i) => disk !== before.head.world.processes[i]?.disk)
  );
}

/** Groups all new messages into rounds, also the lost ones. When none flies any more, each timer makes a round. */
function roundsAfter(run: AnyTrace, trace: AnyTrace): readonly Interval[] {
  const usual = usualLatency(run);
  const messages: Pulse[] = [];
  const timers: Pulse[] = [];
  for (const { occurrence, at: now } of slice(trace.steps, run.steps.length)) {
    if (occurrence.type !== 'lost' && occurrence.type !== 'event') continue;
    const { process: to, sentAt } = occurrence;
    const source = occurrence.type === 'lost' ? occurrence : occurrence.event;
    if ('from' in source && sentAt !== null) messages.push({ from: source.from, to, sentAt, at: now });
    else if ('timer' in source) timers.push({ from: to, to, sentAt: now, at: instant(now + Math.ceil(usual)) });
  }
  const flown = roundsOf(messages, usual);
  const silent = timers.filter(({ sentAt }) => sentAt > (flown.at(-1)?.to ?? 0));
  return [...flown, ...roundsOf(silent, usual)].filter(({ from, to }) => to > from);
}
