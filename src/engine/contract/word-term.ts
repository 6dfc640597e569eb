import type { Sentence } from '../kernel/sentence';
import type { Term } from './story';

/** A term that explains words of the sentences. Each catalogue lists them beside the explanation, as `ID.words`. */
export const wordTerm = (explanation: Sentence): Term => ({ ...explanation, wordsId: `${explanation.id}.words` });
