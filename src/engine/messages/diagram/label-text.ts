import type { MessageLabel } from '../../contract/annotator';
import type { Translate } from '../../i18n/translator';
import { oncePer } from '../../kernel/once-per';
import type { Sentence } from '../../kernel/sentence';
import { asDrawn } from '../../story/message-label';
import { printableLine } from '../../text/printable';
import { cutTo, textWidth } from '../../text/text-width';
import { sizes } from './shapes';

export interface LabelText {
  readonly text: string;
  /** The text before it was clipped. */
  readonly fullText: string;
}

const widestText = 316;
/** A znode can hold a megabyte. */
const longestValue = 400;

const textsIn = oncePer((t: Translate) => oncePer((sentence: Sentence) => fitted(sentence, t)));

/** A sentence as it stands on an arrow or in a mark. The layout for each width asks for it again. */
export const labelText = (sentence: MessageLabel, t: Translate): LabelText => textsIn(t)(asDrawn(sentence));

/** It clips long values first, so that the numbers behind them stay. */
function fitted(sentence: Sentence, t: Translate): LabelText {
  const withValuesOf = (length: number): string => printableLine(t(clipValues(sentence, length)).replace(/\s+/g, ' '));
  const fullText = withValuesOf(longestValue);
  let text = fullText;
  for (const length of [40, 24, 16, 10]) {
    if (textWidth(text, sizes.fontSize, true) <= widestText) return { text, fullText };
    text = withValuesOf(length);
  }
  return { text: cutTo(text, widestText, sizes.fontSize, true), fullText };
}

function clipValues(sentence: Sentence, length: number): Sentence {
  const values = { ...sentence.values };
  for (const [name, value] of Object.entries(values)) {
    if (typeof value !== 'string' || value.length <= length) continue;
    // Half of a surrogate pair is not valid in an SVG file.
    values[name] = `${value.slice(0, length - 1).replace(/[\ud800-\udbff]$/, '')}…`;
  }
  const parts = Object.entries(sentence.parts ?? {}).map(([name, part]) => [name, clipValues(part, length)]);
  return { ...sentence, values, ...(sentence.parts && { parts: Object.fromEntries(parts) }) };
}
