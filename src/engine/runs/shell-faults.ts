import type { ProtocolEntry } from '../contract/entry';
import type { Printed } from '../contract/shell';
import type { ProcessId } from '../kernel/ids';
import { rewind } from '../kernel/run';
import { slice } from '../kernel/vector';
import { commandFor } from '../scenario/command-for';
import type { AnyTrace } from './any-trace';

/** The output of a console with a line for each act that is no request, so that you see why a connection broke. */
export function withFaults(
  printed: readonly Printed[],
  trace: AnyTrace,
  entry: ProtocolEntry,
  user: ProcessId,
): readonly Printed[] {
  const faults = [...slice(trace.steps)].flatMap(({ occurrence, index: step }) => {
    if (occurrence.type !== 'act' || occurrence.act.type === 'request') return [];
    const { act } = occurrence;
    // Rewinding takes time, and only the name of a message depends on the moment.
    const text = commandFor(act, 'message' in act ? rewind(trace, step - 1) : trace, entry);
    return { step, process: user, prompt: '> ', text };
  });
  return [...faults, ...printed].sort((a, b) => a.step - b.step);
}
