import type { Sentence } from '../kernel/describe';
import type { Answers, Task } from './assignment';
import { type Exercise, type Prompt, type Speech, worded } from './exercise';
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
  speeches: readonly Speech[] = [],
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

/** A line for each task, and then one for each student. */
export const reportOf = ({ students, rows }: Grades, speech: Speech): readonly string[] => [
  ...rows.map((row, i) => `${i + 1}. ${speech.words(lineOf(row, speech))}`),
  ...students.map((name, i) => {
    const right = rows.filter(({ marks }) => marks[i]?.isRight).length;
    return speech.words(line('total', { name, right, all: rows.length }));
  }),
];

const line = (id: string, values: Sentence['values']): Sentence => ({ id: `study.grade.${id}`, values });

/** One student's mark for a task, or how many of a class were right. */
function lineOf({ exercise, marks }: Grades['rows'][number], speech: Speech): Sentence {
  const title = worded(exercise.title, speech.language, speech.words);
  const [mark] = marks;
  if (marks.length > 1)
    return line('class', { title, right: marks.filter((each) => each?.isRight).length, all: marks.length });
  if (!mark || mark.isRight) return line(mark ? 'right' : 'missing', { title });
  if (exercise.kind === 'goal') return line('unreached', { title });
  const textOf = (answerTo: (prompt: Prompt, i: number) => string): string =>
    exercise.prompts
      .slice(0, mark.answers.length)
      .map((prompt, i) => answerText(prompt, answerTo(prompt, i), speech))
      .join(' / ');
  return line('wrong', {
    title,
    mine: textOf((_, i) => mark.answers[i] ?? ''),
    answer: textOf(({ answer }) => answer),
  });
}
