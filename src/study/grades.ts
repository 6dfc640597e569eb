import type { Sentence } from '../kernel/describe';
import type { Answers, Task } from './assignment';
import { type Exercise, type Speech, worded } from './exercise';
import { answersFrom, answerText } from './sheet';

/** Null without an answer. */
type Mark = { readonly isRight: boolean; readonly answers: readonly string[] } | null;

/** For each task, the mark of each student. */
export interface Grades {
  readonly students: readonly string[];
  readonly rows: readonly { readonly exercise: Exercise; readonly marks: readonly Mark[] }[];
}

/** A choice can be written as its text in one of the `speeches`. */
export function gradesOf(
  tasks: readonly Task[],
  exercises: readonly Exercise[],
  sheets: readonly Answers[],
  speeches: readonly Speech[],
): Grades {
  const rows = exercises.map((exercise, i) => ({
    exercise,
    marks: sheets.map((sheet): Mark => {
      const written = sheet.answers.find(({ id }) => id === tasks[i]?.id)?.answer ?? null;
      if (written === null) return null;
      const answers = answersFrom(exercise, [written].flat().map(String), speeches);
      return { isRight: answers.every((answer, k) => exercise.prompts[k]?.accepts(answer)), answers };
    }),
  }));
  return { students: sheets.map(({ name }) => name), rows };
}

/** A line for each task, and then one for each student. For a class, each mistake follows its task. */
export const reportOf = ({ students, rows }: Grades, speech: Speech): readonly string[] => [
  ...rows.flatMap((row, i) => [
    `${i + 1}. ${speech.words(lineOf(row, speech))}`,
    ...(students.length > 1 ? mistakesIn(row, students, speech) : []).map((each) => `   ${speech.words(each)}`),
  ]),
  ...students.map((name, i) => {
    return speech.words(line('total', { name, right: scoreOf(rows, i), all: rows.length }));
  }),
];

type Row = Grades['rows'][number];

const scoreOf = (rows: readonly Row[], student: number): number =>
  rows.filter(({ marks }) => marks[student]?.isRight).length;

/** A row for each student: the name, 1 or 0 for each task, and the sum. A task without an answer is empty. */
export const tableOf = ({ students, rows }: Grades): readonly (readonly (string | number)[])[] =>
  students.map((name, i) => [
    name,
    ...rows.map(({ marks }) => (marks[i] ? Number(marks[i].isRight) : '')),
    scoreOf(rows, i),
  ]);

const line = (id: string, values: Sentence['values']): Sentence => ({ id: `study.grade.${id}`, values });

/** One student's mark for a task, or how many of a class were right. */
function lineOf({ exercise, marks }: Row, speech: Speech): Sentence {
  const title = worded(exercise.title, speech.language, speech.words);
  const [mark] = marks;
  if (marks.length > 1)
    return line('class', { title, right: marks.filter((each) => each?.isRight).length, all: marks.length });
  if (!mark || mark.isRight) return line(mark ? 'right' : 'missing', { title });
  if (exercise.kind === 'goal') return line('unreached', { title });
  const { answers } = mark;
  return line('wrong', {
    title,
    mine: textOf(exercise, answers, speech),
    answer: rightText(exercise, answers.length, speech),
  });
}

/** Students with the same mistake share a line. The right answer follows. */
export function mistakesIn({ exercise, marks }: Row, students: readonly string[], speech: Speech): readonly Sentence[] {
  const wrong = students.flatMap((name, i) => {
    const mark = marks[i];
    if (mark?.isRight) return [];
    const kind = mark ? (exercise.kind === 'goal' ? 'goal' : 'typed') : 'none';
    return { name, kind, mine: mark && kind === 'typed' ? textOf(exercise, mark.answers, speech) : '' };
  });
  const mistakes = wrong.flatMap(({ kind, mine }, i) => {
    const alike = wrong.filter((each) => each.kind === kind && each.mine === mine);
    return alike[0] === wrong[i] ? line('mistake', { kind, mine, names: alike.map(({ name }) => name) }) : [];
  });
  const longest = Math.max(...marks.map((mark) => mark?.answers.length ?? 1));
  const answer = rightText(exercise, longest, speech);
  return mistakes.length > 0 && exercise.kind !== 'goal' ? [...mistakes, line('answer', { answer })] : mistakes;
}

/** The answers to the prompts of an exercise. An empty one means "I don't know". */
const textOf = ({ prompts }: Exercise, answers: readonly string[], speech: Speech): string =>
  prompts
    .slice(0, answers.length)
    .map((prompt, i) => answerText(prompt, answers[i] ?? '', speech).replace(/[.。]$/, '') || '?')
    .join(' / ');

const rightText = (exercise: Exercise, count: number, speech: Speech): string =>
  textOf(
    exercise,
    exercise.prompts.slice(0, count).map(({ answer }) => answer),
    speech,
  );
