import { readHistory } from '../histories/read-history';
import { verdictOn } from '../histories/verdict';
import { verdictText } from '../histories/verdict-text';
import { declarationsOf, lineText } from '../histories/write-history';
import type { Translate } from '../i18n/translator';
import type { Phrase } from './lesson';
import type { PerformedLesson, PerformedStop } from './perform-lesson';
import type { StopText } from './stop-text';

/** For a reader without pictures: each stop lists the operations of its history, and ends with the verdict. */
export const withHistoriesAsText = (lesson: PerformedLesson, t: Translate): PerformedLesson => ({
  ...lesson,
  stops: lesson.stops.map((stop) => writtenOut(stop, t)),
});

const plain = (text: string): readonly Phrase[] => [{ text, style: 'plain' }];

function writtenOut(stop: PerformedStop, t: Translate): PerformedStop {
  if (stop.history === undefined) return stop;
  const { operations } = readHistory(stop.history);
  const { headline, reasons } = verdictText(verdictOn(operations), t);
  const items = [...declarationsOf(operations), ...operations.map((each) => `(${each.line}) ${lineText(each)}`)].map(
    plain,
  );
  const longer = (text: StopText): StopText => ({
    ...text,
    blocks: [...text.blocks, { type: 'list', line: 0, items }],
    afterwards: [...text.afterwards, { type: 'paragraph', line: 0, phrases: plain([headline, ...reasons].join(' ')) }],
  });
  return { ...stop, texts: Object.fromEntries(Object.entries(stop.texts).map(([tag, text]) => [tag, longer(text)])) };
}
