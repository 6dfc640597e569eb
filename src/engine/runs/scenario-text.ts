import type { ProtocolEntry } from '../contract/entry';
import { type Instant, type StepIndex, stepIndex } from '../kernel/ids';
import { revisionOf } from '../kernel/revision';
import { lowerBound, slice } from '../kernel/vector';
import { writeDuration } from '../scenario/quantities';
import type { AnyTrace } from './any-trace';
import { commandOfAct } from './command-text';
import { frontMatterText } from './front-matter-text';
import type { MadeRun } from './made-run';
import { currentTrace } from './selectors';
import { beforeFirst, endOf, instantOf, lastStep } from './timeline';

/** The current run as a scenario: its setup, and by default each act at its instant. */
export function scenarioText(
  state: Pick<MadeRun, 'branches' | 'branch' | 'entry'> & { readonly title: string },
  lines = commandLines(currentTrace(state), state.entry),
): string {
  const trace = currentTrace(state);
  const { dialect, protocol } = state.entry;
  const setup = dialect.writeSetup(trace.setup);
  return `${frontMatterText({ title: state.title, protocol: protocol.id, revision: revisionOf(trace.setup), ...setup })}${lines.join('\n')}\n`;
}

/** The commands that run the steps after `from` up to `to`. The clock must then show `until`. */
export type Waiting = (from: StepIndex, to: StepIndex, until: Instant) => readonly string[];

/** Waits for the instant. That also takes the other steps that are due then. */
export function waitingByTime(trace: AnyTrace): Waiting {
  return (from, _to, until) => {
    const span = until - instantOf(trace, from);
    return span > 0 ? [`run ${writeDuration(span)}`] : [];
  };
}

/** The acts after a step, each at its instant. They also fit another setup. To get the very same run, use `exactLines`. */
export function commandLines(
  trace: AnyTrace,
  entry: ProtocolEntry,
  after: StepIndex = beforeFirst,
  wait = waitingByTime(trace),
): readonly string[] {
  const lines: string[] = [];
  let done = after;
  const from = lowerBound(trace.interventions, ({ step }) => step > after);
  for (const { at, act, step } of slice(trace.interventions, from)) {
    const command = commandOfAct(trace, { act, step }, entry);
    const isAdded = act.type === 'request' && act.isAdded === true;
    lines.push(
      ...wait(done, stepIndex(step - 1), at),
      isAdded ? `${command}  # The page added this, to test the leader.` : command,
    );
    done = step;
  }
  return [...lines, ...wait(done, lastStep(trace), endOf(trace))];
}
