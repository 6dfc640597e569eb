import type { Parts } from '../engine/scenario/parts';
import {
  archivedQuestion,
  type ListedEdition,
  type QuestionArchive,
} from '../features/practice/model/question-archive';

const lists = import.meta.glob<readonly ListedEdition[]>('../protocols/*/archive/questions.json', {
  import: 'default',
  eager: true,
});
const files = import.meta.glob<Parts>('../protocols/*/archive/questions/*.txt', {
  query: '?parts',
  import: 'default',
  eager: true,
});

/** The earlier editions of all shipped questions. */
export const archive: QuestionArchive = {
  editions: Object.values(lists).flat(),
  questions: Object.entries(files).map(([path, parts]) => archivedQuestion(path, parts)),
};
