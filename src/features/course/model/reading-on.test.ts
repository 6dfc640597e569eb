import { describe, expect, it } from 'vitest';
import { noProgress } from '../../practice/model/progress';
import { lessonToRead, stepAfter } from './reading-on';

const lesson = (id, runs, questions = []) => ({
  id,
  stopNames: [...'abcdef'].map((name, i) => [name, i]),
  deeper: [...runs.map((id) => ({ kind: 'run', id })), ...questions.map((id) => ({ kind: 'question', id }))],
});
const lessons = [lesson('one', ['a']), lesson('two', ['b', 'a', 'c-*'], ['q']), lesson('three', ['d'])];
const runs = ['a', 'b', 'c-1', 'd'].map((id) => ({ id }));
const read = (...readings) => ({
  ...noProgress,
  lessons: readings.map(([lesson, stop], at) => ({ lesson, stop, isDone: stop === 5, at })),
});
const allDone = read(['one', 5], ['two', 5], ['three', 5]);
const following = (run, progress) => stepAfter(run, lessons, progress, () => runs);

describe('the step after a run', () => {
  it('is its lesson, where the user has stopped, and needs no other run', () => {
    const unloaded = () => expect.unreachable();
    expect(stepAfter('b', lessons, noProgress, unloaded)).toEqual({ kind: 'lesson', lesson: lessons[1], stop: 0 });
    expect(stepAfter('b', lessons, read(['two', 3]), unloaded)).toMatchObject({ kind: 'return', stop: 'd' });
  });

  it('is the next run of a lesson that is done, and then its questions or the next lesson', () => {
    expect(following('b', allDone)).toMatchObject({ kind: 'run', id: 'c-1' });
    expect(following('c-1', allDone)).toEqual({ kind: 'practise', lesson: lessons[1] });
    expect(following('a', allDone)).toEqual({ kind: 'next', lesson: lessons[1], stop: 0 });
  });

  it('is missing for a run of the user, and at the end of the course', () =>
    expect([following('mine', noProgress), following('d', allDone)]).toEqual([null, null]));
});

it('the contents go on with the last lesson, or with the next one that is not done', () => {
  const next = (progress) => lessonToRead(progress, lessons)?.id;
  expect([noProgress, read(['two', 1]), read(['two', 5]), read(['three', 5]), allDone].map(next)).toEqual([
    'one',
    'two',
    'three',
    'one',
    undefined,
  ]);
});
