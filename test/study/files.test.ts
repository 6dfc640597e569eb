import { expect, it } from 'vitest';
import { noMemory } from '../../src/player/memory';
import { noProgress } from '../../src/study/progress';
import { openData } from '../../src/views/study/files';
import { createStudyStore, show } from '../../src/views/study/study-store';
import type { Study } from '../../src/views/study/use-study';
import { library } from './fixture';

const sheet = (name: string, id = 'who-leads/1'): string =>
  JSON.stringify({ format: 'ensemble-answers', name, answers: [{ id, answer: ['S3', 'log'] }] });

/** The state after the teacher has graded Eve, and then opened these files. */
async function opened(...texts: readonly string[]) {
  const study = { ...library, store: createStudyStore(noMemory) } as unknown as Study;
  show(study.store, { type: 'teacher' });
  for (const each of [[sheet('Eve')], texts])
    await openData(
      study,
      each.map((text, i) => new File([text], `${i}.json`)),
    );
  return study.store.getState();
}

it('grades a file that has come twice only once', async () => {
  const { grades } = await opened(sheet('Ann'), sheet('Ann'), sheet('Bob'));
  expect(grades).toMatchObject({ students: ['Ann', 'Bob'], rows: [{ marks: [{ isRight: true }, { isRight: true }] }] });
});

it('grades the class although some files do not belong, and names those', async () => {
  const files = [sheet('Ann'), '', sheet('Bob', 'who-leads/2'), JSON.stringify(noProgress), sheet('Cy')];
  expect(await opened(...files)).toMatchObject({
    grades: { students: ['Ann', 'Cy'] },
    notice: { values: { files: ['1.json', '2.json', '3.json'] } },
  });
});

it.each([0, 2])('leaves out a file with only some of the tasks, also at place %i', async (place) => {
  const answers = ['who-leads/1', 'who-leads/2'].map((id) => ({ id, answer: null }));
  const own = ['Ann', 'Bob'].map((name) => JSON.stringify({ format: 'ensemble-answers', name, answers }));
  expect(await opened(...own.toSpliced(place, 0, sheet('Aaron')))).toMatchObject({
    grades: { students: ['Ann', 'Bob'] },
    notice: { values: { files: [`${place}.json`] } },
  });
});

it.each([
  [[''], { id: 'study.file.notJson', values: { what: 'answers' }, file: '0.json' }],
  [['{"format": "ensemble-assignment", "title": "", "tasks": [{"id": "a"}]}'], { id: 'study.grade.noAnswers' }],
])('shows no grades for files that do not fit, and says why: %#', async (texts, notice) => {
  expect(await opened(...texts)).toMatchObject({ grades: null, notice });
});
