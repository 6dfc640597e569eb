import type { KeySentences } from '../../engine/contract/key-sentences';
import type { StorySentence } from '../../engine/contract/story';

/** Marks a sentence that tells a surprise, so that playing does not leave it out. */
export const unusual = (sentence: StorySentence, surprise?: string): StorySentence => ({
  ...sentence,
  isUnusual: true,
  ...(surprise && { surprise }),
});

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
