// Marks what a story can still say after a broken assumption.

import type { Claim, StorySentence } from '../../engine/contract/story';

/** Marks a sentence that says what a process does or has, what the model has recorded, or what the state shows. */
export const proved = (sentence: StorySentence): StorySentence => ({ ...sentence, isProved: true });

/** For a text with a computed name, if only some of its forms are proved. */
export const provedIf = (isProved: boolean, sentence: StorySentence): StorySentence =>
  isProved ? proved(sentence) : sentence;

/** Marks a claim whose headline predicts or explains, with the id of a text that only states. With null, it has none. */
export const statedAs = <Told extends Claim>(statedId: string | null, claim: Told): Told => ({
  ...claim,
  says: { ...claim.says, statedId },
});
