import { readFileSync } from 'node:fs';
import { assert } from '../engine/kernel/assert';
import { type Background, readBackground } from '../engine/questions/background';
import type { Tried } from '../engine/questions/mistake';
import { type Question, readQuestion } from '../engine/questions/question';
import type { Source } from '../engine/scenario/cut';
import { cutScenario } from '../engine/scenario/front-matter';
import type { Diagnostic } from '../engine/scenario/problem';
import type { CutSource } from '../engine/scenario/script';
import { type Shipped, shippedIn } from './shipped';

export function readStudyFile<T>(source: Source, read: (cut: CutSource) => Tried<T>): Tried<T> {
  const cut = cutScenario(source);
  return cut.ok ? read({ ...cut, file: source.file }) : { ok: false, problem: cut.problems[0] as Diagnostic };
}

export const sourceOf = ({ id, path }: Shipped): Source => ({ file: `${id}.txt`, text: readFileSync(path, 'utf8') });

function readAll<T>(files: readonly Shipped[], read: (cut: CutSource) => Tried<T>): readonly T[] {
  return files.map((file) => {
    const tried = readStudyFile(sourceOf(file), read);
    assert(tried.ok, `the shipped file ${file.id} can be read`);
    return tried.value;
  });
}

export { setupsOf } from '../engine/questions/question';

export const shippedQuestions = (): readonly Question[] => readAll(shippedIn('questions'), readQuestion);

export const shippedPages = (): readonly Background[] =>
  readAll(shippedIn('background'), readBackground).toSorted((a, b) => a.place - b.place);
