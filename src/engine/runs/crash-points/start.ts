import type { CrashTable } from '../../contract/crash-point';
import type { ProtocolEntry } from '../../contract/entry';
import { isByHand } from '../../kernel/by-hand';
import { type StepIndex, stepIndex } from '../../kernel/ids';
import { rewind } from '../../kernel/run';
import { at, toArray } from '../../kernel/vector';
import type { AnyTrace } from '../any-trace';
import { crashPointRules, runToRest } from '../run-to-rest';
import { cached, type Work } from '../work';
import { withAct } from './with-act';

/** A step of the user's run. */
export interface Origin {
  readonly entry: ProtocolEntry;
  readonly table: CrashTable;
  readonly trace: AnyTrace;
  readonly step: StepIndex;
}

/** Where crash points start. Its `trace` has come to rest after `step`, or the steps of an earlier request would be counted. */
export interface CrashStart extends Origin {
  /** It lies before an earlier request, because the points cannot be reached from the present. */
  readonly isReplay: boolean;
}

/** The same step always gives the same trace. */
export function* startAt(origin: Origin, step: StepIndex = origin.step): Work<CrashStart> {
  const { steps, setup } = origin.trace;
  const trace = yield* cached(at(steps, step) ?? setup, 'start', restAfter(origin, step));
  return { ...origin, trace, step, isReplay: step < origin.step };
}

function* restAfter({ trace, entry }: Origin, step: StepIndex): Work<AnyTrace> {
  const past = rewind(trace, step);
  const free = isByHand(past.head.world) ? withAct(past, { type: 'byHand', isOn: false }) : past;
  return (yield* runToRest(free, entry, crashPointRules(free))).trace;
}

const mostReplays = 8;

/** The steps to try: the present, those before the newest requests and the first one, and that before the first act. */
export function startingSteps({ trace, step }: Origin): readonly StepIndex[] {
  const acts = toArray(trace.interventions).filter((each) => each.step <= step);
  const requests = acts.filter(({ act }) => act.type === 'request');
  const earlier = [...requests.slice(-mostReplays).reverse(), ...requests.slice(0, 1), ...acts.slice(0, 1)];
  return [step, ...new Set(earlier.map((each) => stepIndex(each.step - 1)))];
}
