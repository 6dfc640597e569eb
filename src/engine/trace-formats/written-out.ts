import type { StorySentence } from '../contract/story';

/** The form of a sentence for a reader without the stage, on which a headline can rely for its names. */
export const writtenOut = (sentence: StorySentence): StorySentence =>
  sentence.listId === undefined ? sentence : { ...sentence, id: sentence.listId };
