import { type CrashPoint, holdBack, type Progress } from '../../contract/crash-point';
import type { ProtocolEntry } from '../../contract/entry';
import type { Act } from '../../kernel/act';
import { entries } from '../../kernel/agenda';
import { instant, type MessageId, type ProcessId, requestId, type StepIndex } from '../../kernel/ids';
import type { ProtocolTypes } from '../../kernel/protocol';
import { toArray } from '../../kernel/vector';
import { isRunning, processOf } from '../../kernel/world';
import type { AnyTrace, AnyWorld } from '../any-trace';
import { crashPointRules, runToRest, stepOrStop } from '../run-to-rest';
import { endOf, lastStep } from '../timeline';
import { cached, type Work } from '../work';
import type { CrashStart } from './start';
import { withAct, withRequest } from './with-act';

/** The usual request, interrupted at a crash point. */
export interface Strike extends Progress {
  readonly point: CrashPoint;
  /** Its last step is the fault. */
  readonly trace: AnyTrace;
  readonly askedAt: StepIndex;
  readonly struckAt: StepIndex;
}

/** Each delay is an act, which lets the run go on. So a point that never comes needs a limit. */
const mostDelays = 300;

/** Multiples of the golden ratio spread evenly over an interval, however many there are. */
const goldenRatio = 0.618034;

/** Null if the request never gets to this point. */
export const strike = (start: CrashStart, point: CrashPoint, attempt = 0): Work<Strike | null> =>
  cached(start.trace, `${point.id} ${attempt}`, runToPoint(start, point, attempt));

function* runToPoint(
  { trace: past, entry, table }: CrashStart,
  point: CrashPoint,
  attempt: number,
): Work<Strike | null> {
  const waitMs = Math.round(((attempt * goldenRatio) % 1) * (table.retryWithinMs?.(past.setup.config) ?? 0));
  let trace = table.isDecided?.(past) ? null : withRequest(past, entry, instant(endOf(past) + 1000 * waitMs));
  if (trace === null) return null;
  const [first, askedAt] = [trace.head.world, lastStep(trace)];
  const request = requestId(first.requests.length - 1);
  const delayed: MessageId[] = [];
  while (trace !== null && delayed.length <= mostDelays) {
    const { world }: AnyTrace['head'] = trace.head;
    const leader = ifRunning(entry.story.buttons?.leader(world), world);
    if (leader === null) return null;
    const soFar = { request, first, world, leader, attempt, steps: toArray(trace.steps, askedAt) };
    const victim = ifRunning(victimOf(point, entry, soFar), world);
    if (victim === null) return null;
    const progress: Progress = { ...soFar, victim };
    if (point.when(progress)) {
      const struck = withAct(trace, faultOf(point, progress));
      return struck === trace ? null : { ...progress, point, trace: struck, askedAt, struckAt: lastStep(struck) };
    }
    const stepped = stepOrStop(trace, entry, crashPointRules(trace));
    const next: AnyTrace | null = typeof stepped === 'string' ? null : stepped;
    // A message gets its first delay when it leaves, and another whenever it is about to arrive.
    const early = entries(world.agenda).find(
      (item) =>
        item.type === 'arrive' &&
        (!delayed.includes(item.id) || (next !== null && item.at <= endOf(next))) &&
        point.delays?.(item, progress),
    );
    if (early !== undefined) delayed.push(early.id);
    trace = early === undefined ? next : withAct(trace, holdBack(early.id));
    yield;
  }
  return null;
}

/** Enough for one table. A strike lives as long as its run, and the story of an election is too large for that. */
const mostStories = 6;
let stories: readonly { readonly struck: Strike; readonly trace: AnyTrace }[] = [];

/** The run from the fault to the end of its story. A click plays the very trace that gave the panel its outcome. */
export function* storyAfter(struck: Strike, entry: ProtocolEntry): Work<AnyTrace> {
  const known = stories.find((each) => each.struck === struck);
  if (known !== undefined) return known.trace;
  const { trace } = yield* runToRest(struck.trace, entry, crashPointRules(struck.trace));
  stories = [...stories, { struck, trace }].slice(-mostStories);
  return trace;
}

function victimOf(point: CrashPoint, { story }: ProtocolEntry, soFar: Omit<Progress, 'victim'>): ProcessId | null {
  if (point.victim !== undefined) return point.victim(soFar);
  return point.fault === 'cut' ? (story.buttons?.minority(soFar.world, null)[0] ?? null) : soFar.leader;
}

const ifRunning = (id: ProcessId | null | undefined, world: AnyWorld): ProcessId | null =>
  id !== null && id !== undefined && isRunning(processOf(world, id)) ? id : null;

const faultOf = ({ fault }: CrashPoint, { victim }: Progress): Act<ProtocolTypes> =>
  fault === 'cut' ? { type: 'partition', groups: [[victim]] } : { type: fault, process: victim };
