import type { StepIndex } from '../kernel/ids';
import { slice, toArray } from '../kernel/vector';
import type { AnyTrace } from '../runs/any-trace';
import type { Scene } from '../story/telling';
import type { KeyScene } from './key-scenes';

/** The key scenes of a tab's run, divided where its opening sentence ends. */
export interface TabOpening {
  /** It ends with the sentence on which the page opens. */
  readonly opening: readonly KeyScene[];
  /** The key scene in which the first messages leave, if the opening sentence hides it. */
  readonly sender: KeyScene | null;
  readonly sendingStep: StepIndex;
  readonly later: readonly KeyScene[];
}

/** Lets the sentence on which the page opens stay until the first messages fly. Null if the scenario sends none after it. */
export function tabOpening(
  keys: readonly KeyScene[],
  opening: Scene | null,
  trace: AnyTrace,
  sharedUntil: StepIndex,
): TabOpening | null {
  const sending = opening === null ? undefined : firstSendingStep(trace, opening, sharedUntil);
  if (opening === null || sending === undefined) return null;
  const [from, to] = [positionAt(keys, opening.step), positionAt(keys, sending)];
  const [first, ...hidden] = keys.slice(from, to + 1);
  if (first === undefined) return null;
  return {
    opening: [...keys.slice(0, from), covering(first, hidden)],
    sender: hidden.at(-1) ?? null,
    sendingStep: sending,
    later: keys.slice(to + 1),
  };
}

const positionAt = (keys: readonly KeyScene[], step: StepIndex): number =>
  keys.findLastIndex((key) => key.step <= step);

/** The first step that sends a message after the first act that shows, unless the user has acted before it. */
function firstSendingStep(
  { steps, interventions }: AnyTrace,
  opening: Scene,
  sharedUntil: StepIndex,
): StepIndex | undefined {
  const act = toArray(interventions).find(({ step }) => step > opening.step);
  const scripted = [...slice(steps, act?.step, sharedUntil + 1)];
  return scripted.find(({ effects }) => effects.some(({ type }) => type === 'send'))?.index;
}

/** A note keeps its own reason. Any other sentence gets that of the first message as its second line. */
function covering(first: KeyScene, hidden: readonly KeyScene[]): KeyScene {
  const because = first.claim.because ?? hidden.at(-1)?.claim.says ?? null;
  const covered = [...first.covered, ...hidden.flatMap((key) => [key.whole, ...key.covered])];
  const writtenBy = because === first.claim.because ? first.writtenBy : 'tabOpening';
  return { ...first, claim: { ...first.claim, because }, writtenBy, covered, isOutcome: false };
}
