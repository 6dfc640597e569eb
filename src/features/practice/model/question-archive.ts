import { assert } from '../../../engine/kernel/assert';
import { type Question, readQuestion } from '../../../engine/questions/question';
import type { Parts } from '../../../engine/scenario/parts';

/** A shipped question as one release asked it. `npm run archive` writes these into `archive/questions.json` of its protocol. */
export interface ListedEdition {
  readonly id: string;
  readonly edition: string;
  readonly revision: number;
  /** The fingerprint of what it asks and answers with a few seeds. */
  readonly exercises: string;
}

export interface QuestionArchive {
  /** The editions of each question, oldest first. */
  readonly editions: readonly ListedEdition[];
  /** The editions that are not today's. */
  readonly questions: readonly Question[];
}

/** Reads a file of the archive. Its name is `ID.EDITION.txt`. */
export function archivedQuestion(path: string, parts: Parts): Question {
  const read = readQuestion({ file: path.replace(/^.*[/\\]|\.\w+(?=\.txt$)/g, ''), parts });
  assert(read.ok, `the archived file ${path} can be read`);
  return read.value;
}
