import type { Sentence } from '../../kernel/describe';
import {
  type Answers,
  type Assignment,
  answersSchema,
  assignmentSchema,
  mostTasks,
  poseTask,
  type Task,
} from '../../study/assignment';
import { gradesOf } from '../../study/grades';
import { tryEach } from '../../study/mistake';
import { joined, type Progress, progressSchema } from '../../study/progress';
import { readData } from '../../study/read-json';
import { saveFile } from '../export/save-file';
import { beginAssignment } from './study-actions';
import { show } from './study-store';
import type { Study } from './use-study';

/** The name of a student keeps the files of a class apart. */
export const saveData = (kind: keyof typeof schemas, data: object, student = ''): void =>
  saveFile(
    `${['ensemble', kind, ...(student.match(/[\p{L}\d]+/gu) ?? [])].join('-')}.json`,
    new Blob([`${JSON.stringify(data, null, 2)}\n`], { type: 'application/json' }),
  );

/** In bytes. Ten years of daily practice take less. */
const largestFile = 10_000_000;

const schemas = { progress: progressSchema, assignment: assignmentSchema, answers: answersSchema };

/** A file says what it is. If it does not, the message names what the user wanted to open. */
async function readFile(file: File, wanted: keyof typeof schemas) {
  const text = file.size > largestFile ? '' : await file.text();
  const kind = (['progress', 'assignment', 'answers'] as const).find((each) => text.includes(`"ensemble-${each}"`));
  return readData<Progress | Assignment | Answers>(text, schemas[kind ?? wanted], kind ?? wanted);
}

/** Grades the answers of a class, opens an assignment, or adds the progress of other devices to that of this one. */
export async function openData(study: Study, files: readonly File[]): Promise<void> {
  const { store } = study;
  const { progress: before, screen } = store.getState();
  const isGrading = screen.type === 'teacher';
  // By their content, because a file that was sent twice is still one student.
  const sheets = new Map<string, Answers>();
  let [progress, assignment] = [before, null as Assignment | null];
  for (const file of files) {
    const read = await readFile(file, isGrading ? 'answers' : 'progress');
    if (!read.ok) return refuse(study, read.problem, file.name);
    const { value } = read;
    if (value.format === 'ensemble-answers') {
      const sheet = { ...value, name: value.name || file.name };
      sheets.set(JSON.stringify(sheet), sheet);
    } else if (value.format === 'ensemble-assignment') assignment = value;
    else progress = joined(value, progress);
  }
  if (sheets.size > 0 || (isGrading && files.length > 0)) return grade(study, [...sheets.values()], assignment);
  if (assignment !== null) return beginAssignment(study, assignment);
  const count = progress.attempts.length - before.attempts.length;
  store.setState({ progress, notice: { id: 'study.sheet.loaded', values: { count }, isError: false } });
}

/** Old grades would look like the result. */
const refuse = ({ store }: Study, problem: Sentence, file = ''): void =>
  store.setState({ grades: null, notice: { ...problem, isError: true, file } });

/** The answers name their questions. Only a goal of the teacher needs the file of the assignment. */
function grade(study: Study, sheets: readonly Answers[], assignment: Assignment | null): void {
  show(study.store, { type: 'teacher' });
  const problem = (id: string, values = {}): void => refuse(study, { id: `study.grade.${id}`, values });
  const [first] = sheets;
  if (first === undefined) return problem('noAnswers');
  const tasks: readonly Task[] = assignment?.tasks ?? first.answers.slice(0, mostTasks).map(({ id }) => ({ id }));
  const stray = sheets.find(({ answers }) => answers.some(({ id }) => !tasks.some((task) => task.id === id)));
  if (stray) return problem('stray', { name: stray.name, first: assignment ? 'none' : first.name });
  const posed = tryEach(tasks, (task) => poseTask(task, study, ''));
  if (!posed.ok) return problem('unknown', { hasFile: assignment !== null });
  study.store.setState({ grades: gradesOf(tasks, posed.value, sheets, []) });
}
