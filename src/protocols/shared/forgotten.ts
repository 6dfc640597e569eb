import type { Claim, Past } from '../../engine/contract/story';
import type { ProcessId, StepIndex } from '../../engine/kernel/ids';
import { diskWithout, forgottenCount } from '../../engine/kernel/losses';
import { oncePer } from '../../engine/kernel/once-per';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import { worldAt } from '../../engine/kernel/run';
import type { Sentence } from '../../engine/kernel/sentence';
import { at, toArray } from '../../engine/kernel/vector';
import { nameIn, processOf } from '../../engine/kernel/world';
import { unusual } from './key-sentences';
import { general, generalFact } from './story';

/** An act `forget` that has taken something from a disk. */
export interface Forgotten<P extends ProtocolTypes> {
  readonly step: StepIndex;
  readonly process: ProcessId;
  readonly name: string;
  readonly what: string;
  readonly count: number;
  readonly before: P['stable'];
  readonly after: P['stable'];
}

type Done<P extends ProtocolTypes> = NonNullable<ReturnType<typeof actAt<P>>>;
const actAt = <P extends ProtocolTypes>({ interventions }: Past<P>, index: number) => at(interventions, index);

/** The disk before an act can take a replay. */
const byAct = new WeakMap<object, unknown>();
const forgetActs = oncePer((all: Past<ProtocolTypes>['interventions']) =>
  toArray(all).filter(({ act }) => act.type === 'forget'),
);

/** Everything that the disks of a run have forgotten, the oldest first. */
export const forgottenIn = <P extends ProtocolTypes>(past: Past<P>): readonly Forgotten<P>[] =>
  forgetActs(past.interventions).flatMap((done) => forgottenBy(past, done) ?? []);

function forgottenBy<P extends ProtocolTypes>(past: Past<P>, done: Done<ProtocolTypes>): Forgotten<P> | null {
  const { act, step } = done;
  if (act.type !== 'forget') return null;
  if (byAct.has(done)) return byAct.get(done) as Forgotten<P> | null;
  const { process, what } = act;
  const before = processOf(worldAt(past, step - 1), process)?.disk.stable;
  const count = forgottenCount(past.protocol, before, act);
  const after = diskWithout(past.protocol, before, { what, count });
  const found = count === 0 ? null : { step, process, name: nameIn(past, process), what, count, before, after };
  byAct.set(done, found);
  return found;
}

/**
 * The words for the last act, if it forgets something or is the first start after that. `had` says what was on the disk. A start that
 * follows at once replaces the sentence of the loss.
 */
export function toldLoss<P extends ProtocolTypes>(
  past: Past<P>,
  had: (lost: Forgotten<P>) => Sentence,
): Partial<Pick<Claim, 'says' | 'because' | 'firstStep'>> | null {
  const done = actAt(past, past.interventions.length - 1);
  if (done === undefined || (done.act.type !== 'forget' && done.act.type !== 'start')) return null;
  const { act, step } = done;
  const lost = forgottenIn(past).findLast(({ process }) => process === act.process);
  if (act.type === 'forget' && lost?.step !== step) {
    const says = general('story.inVain.act.forget', { name: nameIn(past, act.process) });
    return { says, because: generalFact('story.inVain.act.forget.because', {}) };
  }
  if (lost === undefined) return null;
  const values = { name: lost.name, what: lost.what, count: lost.count };
  const because = unusual(had(lost));
  if (act.type === 'forget') return { says: general('story.act.forget', values), because };
  const isOver = toArray(past.interventions).some(
    (each) =>
      each.step > lost.step &&
      each.step < step &&
      (each.act.type === 'start' || each.act.type === 'wipe') &&
      each.act.process === act.process,
  );
  if (isOver) return null;
  const says = general('story.afterLoss.act.start', values);
  return { says, because, ...(lost.step === step - 1 && { firstStep: lost.step }) };
}
