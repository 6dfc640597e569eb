import type { LanguageTag } from '../../engine/i18n/languages';
import type { Translate } from '../../engine/i18n/translator';
import type { Sentence } from '../../engine/kernel/sentence';
import type { Library } from '../../engine/lessons/staging';
import type { Content } from '../../engine/sharing/one-file/content';
import type { Answer } from '../contract';

export interface Packing {
  /** What messages call the source. */
  readonly file: string;
  readonly language: LanguageTag;
  readonly words: Translate;
  readonly library: Library;
}

/** A source that is known to open, or the refusal. `notes` go to standard error. */
export type Packed =
  (Content & Pick<Answer, 'otherInputs'> & { readonly title: string; readonly notes?: readonly string[] }) | Answer;

export const refuseSource = ({ file, words }: Packing, problem: Sentence | string): Answer => ({
  status: 2,
  output: [],
  errors: [words('study.inFile', { file, problem: typeof problem === 'string' ? problem : words(problem) })],
});
