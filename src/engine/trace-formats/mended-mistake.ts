import { carryOver } from '../kernel/carry-over';
import type { ProtocolTypes } from '../kernel/protocol';
import { hasTodaysSteps, kernelBehaviours, onTodaysEngine, revisionOf } from '../kernel/revision';
import { rewind } from '../kernel/run';
import type { Sentence } from '../kernel/sentence';
import type { Trace } from '../kernel/trace';
import { compactStep, withoutRules } from './compact-step';
import { isSame } from './difference';
import type { Describer } from './entry';
import { changes } from './moments';

/** Where today's engine leaves an old run, and what was wrong then. */
export interface MendedMistake {
  /** The position of the first step that differs. */
  readonly step: number;
  readonly reason: Sentence;
}

/** Null if today's engine gives the same steps for the same acts. */
export function mendedMistakeIn<P extends ProtocolTypes>(
  trace: Trace<P>,
  describer: Describer<P>,
): MendedMistake | null {
  const { setup } = trace;
  const { earlierEngine } = setup;
  if (earlierEngine === undefined) return null;
  const step = firstMendedStep(trace, describer);
  if (step === null) return null;
  const upToStep = rewind(trace, step);
  const cause = earlierEngine.behaviours.find((id) => {
    const behaviours = earlierEngine.behaviours.filter((other) => other !== id);
    const without = carryOver(upToStep, { ...setup, earlierEngine: { ...earlierEngine, behaviours } });
    return firstDifferentStep(upToStep, without, describer) !== null;
  });
  const isOwn = cause !== undefined && !kernelBehaviours.some(({ id }) => id === cause);
  const catalogue = isOwn ? describer.portrait.catalogue : 'sharing';
  return { step, reason: { id: `${catalogue}.earlier.${cause ?? 'several'}`, values: {} } };
}

/** The position of the first step that today's engine does differently, or null. */
export const firstMendedStep = <P extends ProtocolTypes>(trace: Trace<P>, describer: Describer<P>): number | null =>
  hasTodaysSteps(trace.protocol, revisionOf(trace.setup))
    ? null
    : firstDifferentStep(trace, carryOver(trace, onTodaysEngine(trace.setup)), describer);

/** The position of the first step of `one` that `other` lacks or has differently. */
export function firstDifferentStep<P extends ProtocolTypes>(
  one: Trace<P>,
  other: Trace<P>,
  describer: Describer<P>,
): number | null {
  const others = changes(other);
  for (const change of changes(one)) {
    const next = others.next();
    if (next.done === true) return change.step.index;
    const [mine, theirs] = [compactStep(change, describer), compactStep(next.value, describer)];
    if (!isSame(withoutRules(mine), withoutRules(theirs))) return change.step.index;
  }
  return null;
}
