import { createTranslator } from '../../../engine/i18n/translator';
import type { Facts, ProtocolTypes } from '../../../engine/kernel/protocol';
import type { Trace } from '../../../engine/kernel/trace';
import type { KeyScene } from '../../../engine/narration/key-scenes';
import { type Play, pastAt } from './play';

export type KeyTruth<P extends ProtocolTypes> = (past: Trace<P>, values: Facts, key: KeyScene) => boolean;

const english = createTranslator('en');

/** The steps at which a key sentence is checked: its first, its last, and that of each scene that it covers. */
export function stepsOfKey<P extends ProtocolTypes>({ trace, keys }: Play<P>, position: number): readonly number[] {
  const { step, covered } = keys[position];
  // Restore all is several acts, and only the last one has a scene.
  const next = keys[position + 1]?.claim.firstStep ?? keys[position + 1]?.step ?? trace.steps.length;
  return [...new Set([step, ...covered.map((scene) => scene.step), Math.max(step, next - 1)])];
}

/**
 * Checks each key sentence for as long as it shows, by the id of its text. A sentence needs a check if it has words of its own
 * or covers others. The sentences that all protocols share have theirs in `test/play`.
 */
export const falseKeySentences = <P extends ProtocolTypes>(
  play: Play<P>,
  truths: Readonly<Record<string, KeyTruth<P>>>,
): readonly string[] =>
  play.keys.flatMap((key, i) => {
    const { says } = key.claim;
    const truth = truths[says.id];
    const needsCheck = !says.isGeneral && (says !== key.whole.claim.says || key.covered.length > 0);
    if (truth === undefined) return needsCheck ? [`no check for the key sentence ${says.id}`] : [];
    return stepsOfKey(play, i)
      .filter((step) => !truth(pastAt(play.trace, step), says.values, key))
      .map((step) => `step ${step}: false while it plays: ${english(says)}`);
  });

/** Playing may leave out only the routine texts that the test lists, so that a new reason cannot disappear unnoticed. */
export const hiddenSurprises = <P extends ProtocolTypes>(
  { keys }: Play<P>,
  routineIds: readonly string[],
): readonly string[] =>
  keys.flatMap(({ step, claim, whole, covered }) => {
    const { says, because } = whole.claim;
    // The one line of an unusual claim names the surprise, and has its own check.
    const isReasonShown = claim.because !== null || (because?.isUnusual && claim.says !== says);
    return [isReasonShown ? null : because, ...covered.flatMap((scene) => [scene.claim.says, scene.claim.because])]
      .filter((sentence) => sentence !== null && !routineIds.includes(sentence.id) && !sharedRoutine.test(sentence.id))
      .map((sentence) => `step ${step}: "${english(claim.says)}" hides ${sentence.id}: ${english(sentence)}`);
  });

const sharedRoutine = /^story\.(?:act\.\w+|restored|resent)\.because$/;
