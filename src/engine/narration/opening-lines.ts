import type { KeySentences } from '../contract/key-sentences';
import { arrivalIn } from '../kernel/run';
import { slice, toArray } from '../kernel/vector';
import type { AnyTrace } from '../runs/any-trace';
import { isUsual, type KeyScene } from './key-scenes';
import type { NarrationOptions } from './narration';
import { isInvitingNote } from './notes';
import type { TabOpening } from './tab-opening';

/** The key scenes of a tab's run. Until the user acts, those of its first request have the two lines of their rows. */
export function withOpeningLines(
  tab: TabOpening,
  table: KeySentences,
  trace: AnyTrace,
  { untouchedTab, notes, scriptEnd }: NarrationOptions,
): readonly KeyScene[] {
  const { opening, later } = tab;
  const first = opening.at(-1);
  if (untouchedTab === null || first === undefined) return [...opening, ...later];
  const nextAct = toArray(trace.interventions).find(({ step }) => step > (later[0]?.step ?? scriptEnd));
  const end = nextAct?.step ?? scriptEnd + 1;
  const keys = [
    ...opening.slice(0, -1),
    ...withFirstPhase(withLines(first, table) ?? first, tab, table, trace),
    ...later.map((key) => (key.step < end && withLines(key, table)) || key),
  ];
  // The invitation replaces such a note, and must not cut the time of the sentence before it.
  const [before, last] = keys.slice(-2);
  if (before === undefined || last === undefined || !isInvitingNote(last, notes)) return keys;
  return [...keys.slice(0, -2), { ...before, covered: [...before.covered, last.whole] }];
}

function withLines(key: KeyScene, table: KeySentences): KeyScene | null {
  const { claim } = key.whole;
  const lines = isUsual(claim) && !claim.namesCause ? table[claim.kind]?.opening?.(claim) : null;
  return lines ? { ...key, claim: { ...claim, ...lines }, writtenBy: 'withOpeningLines' } : null;
}

/** The first sentence, and from the arrival of the first message on, the phase that has sent it. */
function withFirstPhase(
  first: KeyScene,
  { sender, sendingStep, later }: TabOpening,
  table: KeySentences,
  { steps }: AnyTrace,
): readonly KeyScene[] {
  const phase = sender && withLines(sender, table);
  const arrival = [...slice(steps, sendingStep + 1, later[0]?.step)].find((step) => arrivalIn(step));
  if (phase === null || arrival === undefined) return [first];
  const { index: step, at } = arrival;
  return [
    { ...first, covered: first.covered.filter((scene) => scene.step < step) },
    { ...phase, step, at, covered: phase.covered.filter((scene) => scene.step >= step) },
  ];
}
