import type { ProtocolEntry } from '../../../engine/contract/entry';
import { instant, type StepIndex } from '../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { rewind } from '../../../engine/kernel/run';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { type LineResult, runLine } from '../../../engine/runs/command-line';
import { currentTrace, runUpTo } from '../../../engine/runs/selectors';
import { endOf, instantOf, lastStep } from '../../../engine/runs/timeline';
import type { Condition } from '../../../engine/scenario/condition';
import { isAboutState, meets } from '../../../engine/scenario/meets';
import { readCommand } from '../../../engine/scenario/script';
import type { PlayerState } from '../contract';

/** Runs to a condition if the known future contains acts. It searches there first. Null for other commands. */
export function runInKnownFuture(line: string, state: PlayerState): LineResult | null {
  const { entry, step, playhead } = state;
  const trace = currentTrace(state);
  const past = rewind(trace, step);
  if (trace.interventions.length === past.interventions.length) return null;
  const read = readCommand(line, entry, past);
  if (!read.ok || read.command?.verb !== 'run' || read.command.until.type !== 'condition') return null;
  const met = firstMet(trace, past, read.command.until.condition, entry);
  if (met !== null) {
    const clock = instant(Math.max(playhead, instantOf(trace, met)));
    return {
      type: 'done',
      trace: past,
      clock,
      notice: { kind: 'info', about: 'command', id: 'commands.done', values: { command: line } },
    };
  }
  const beyond = runLine(line, entry, trace, instant(Math.max(playhead, endOf(trace))));
  // Only time passed. Return `past`, so that the branch does not fork.
  return beyond.type === 'done' ? { ...beyond, trace: past } : beyond;
}

/** The first known step that meets the condition, or null. */
function firstMet(
  trace: AnyTrace,
  past: AnyTrace,
  condition: Condition<ProtocolTypes>,
  entry: ProtocolEntry,
): StepIndex | null {
  const here = lastStep(past);
  if (isAboutState(condition) && meets(past, condition, entry)) return here;
  for (let index = here + 1; index <= lastStep(trace); index++)
    if (meets(runUpTo(trace, index as StepIndex), condition, entry)) return index as StepIndex;
  return null;
}
