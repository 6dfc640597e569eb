import type { KeySentences, OpeningLines } from '../../engine/contract/key-sentences';
import type { Claim, StorySentence } from '../../engine/contract/story';
import type { Facts } from '../../engine/kernel/protocol';

/** Marks a sentence that tells a surprise, so that playing does not leave it out. */
export const unusual = (sentence: StorySentence, surprise?: string): StorySentence => ({
  ...sentence,
  isUnusual: true,
  ...(surprise && { surprise }),
});

/** The `opening` of a row: the texts `ID` and `ID.because`, or `ID.WHY`, with the values of the claim. */
export const twoLines =
  (say: (id: string, values: Facts) => StorySentence, id: string, why = 'because') =>
  ({ says: { values } }: Claim): OpeningLines => ({ says: say(id, values), because: say(`${id}.${why}`, values) });

/** The usual acts need no reason while a run plays. */
export const sharedKeySentences = {
  'act.crash': {},
  'act.start': {},
  'act.pause': {},
  'act.resume': {},
  'act.partition': {},
  'act.cut': {},
  'act.heal': {},
  'act.request': {},
  restored: {},
} satisfies KeySentences;
