import { isHoldBack } from '../contract/crash-point';
import type { ProtocolEntry } from '../contract/entry';
import type { Act } from '../kernel/act';
import type { Instant, StepIndex } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import { rewind } from '../kernel/run';
import { lowerBound, slice } from '../kernel/vector';
import { commandFor } from '../scenario/command-for';
import type { AnyTrace } from './any-trace';

/** The command for an act. `trace` must end just before it, because the text depends on what is in flight. */
export const commandText = (act: Act<ProtocolTypes>, trace: AnyTrace, entry: ProtocolEntry): string =>
  commandFor(act, trace, entry);

/** The command for an act of this run. */
export const commandOfAct = (
  trace: AnyTrace,
  { act, step }: { readonly act: Act<ProtocolTypes>; readonly step: StepIndex },
  entry: ProtocolEntry,
): string => commandText(act, 'message' in act ? rewind(trace, step - 1) : trace, entry);

/** The acts after a step, as commands, oldest first. It returns only the last `most`. */
export function commandsAfter(
  trace: AnyTrace,
  step: StepIndex,
  entry: ProtocolEntry,
  most = Number.POSITIVE_INFINITY,
): readonly { readonly step: StepIndex; readonly at: Instant; readonly text: string }[] {
  const { interventions } = trace;
  const from = Math.max(
    lowerBound(interventions, (done) => done.step > step),
    interventions.length - most,
  );
  return Array.from(slice(interventions, from), (done) => ({
    step: done.step,
    at: done.at,
    text: commandOfAct(trace, done, entry),
  }));
}

/** The same without the delays of a crash point, and the writes that have tested a new leader. The user would not recognize those. */
export function ownCommandsAfter(
  trace: AnyTrace,
  step: StepIndex,
  entry: ProtocolEntry,
  most = Number.POSITIVE_INFINITY,
) {
  const added = [...slice(trace.interventions)].filter(
    ({ act }) => isHoldBack(act) || (act.type === 'request' && act.isAdded === true),
  );
  return commandsAfter(trace, step, entry, most + added.length)
    .filter((command) => !added.some((act) => act.step === command.step))
    .slice(-most);
}
