import type { ProtocolEntry } from '../contract/entry';
import { isAtRest } from '../contract/is-at-rest';
import { instant } from '../kernel/ids';
import { runLimits } from '../kernel/limits';
import { extend } from '../kernel/run';
import { last } from '../kernel/vector';
import type { AnyTrace } from './any-trace';

/**
 * The most steps that the page computes after an act. An election sends several messages for each pair of servers. Some runs
 * never come to rest, such as a duel of proposers. This many steps tell enough of them.
 */
const mostAfterAct = ({ setup }: AnyTrace): number => 1500 + 10 * setup.processes.length ** 2;

/** The next heartbeat would reset a timer that ends later than this. */
const soon = 50_000;

/**
 * Runs until nothing happens but heartbeats, so that the time line knows how long the story is. The limits count from the last
 * act: a run that never comes to rest must not grow each time that the user plays it.
 */
export function foresee(trace: AnyTrace, entry: ProtocolEntry): AnyTrace {
  let longest = trace;
  for (let next = nextForeseen(longest, entry); next !== null; next = nextForeseen(longest, entry)) longest = next;
  return longest;
}

/** The run with one more step. Null where `foresee` ends it. */
export function nextForeseen(trace: AnyTrace, { dialect }: ProtocolEntry): AnyTrace | null {
  const { step = 0, at = 0, act } = last(trace.interventions) ?? {};
  // A run can look settled although the user has just moved a timer. The step of an act comes just after its instant.
  const due = act?.type === 'timer' && act.after < soon ? at + 1 + act.after : -1;
  const most = Math.min(runLimits.steps, step + mostAfterAct(trace));
  const goesOn = trace.steps.length < most && (trace.head.world.now <= due || !isAtRest(trace, dialect));
  return goesOn ? extend(trace, instant(at + runLimits.patience)) : null;
}
