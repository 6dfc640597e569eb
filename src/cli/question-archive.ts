import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import {
  archivedQuestion,
  type ListedEdition,
  type QuestionArchive,
} from '../features/practice/model/question-archive';
import { packages } from '../protocols/packages';
import { shippedIn } from './shipped';
import { cutShipped } from './study-files';

export const listedIn = (path: string): readonly ListedEdition[] =>
  existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : [];

/** The earlier editions of all shipped questions. */
export const readQuestionArchive = (): QuestionArchive => ({
  editions: packages.flatMap(({ home }) => listedIn(fileURLToPath(new URL('archive/questions.json', home)))),
  questions: shippedIn('archive/questions').map((file) => archivedQuestion(file.path, cutShipped(file).parts)),
});
