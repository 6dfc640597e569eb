import * as v from 'valibot';
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Sentence } from '../../kernel/describe';
import type { Memory } from '../../player/memory';
import { answersSchema, assignmentSchema } from '../../study/assignment';
import type { Exercise } from '../../study/exercise';
import type { LiveExercise } from '../../study/live';
import { joined, noProgress, type Progress, progressSchema } from '../../study/progress';
import { topics } from '../../study/question';
import { readData } from '../../study/read-json';
import { type Given, type Round, roundSchema } from '../../study/round';

const screenSchema = v.variant('type', [
  v.object({ type: v.picklist(['first', 'all', 'background', 'teacher', 'grades']) }),
  v.object({ type: v.picklist(['round', 'page']), key: v.string() }),
]);
export type Screen = v.InferOutput<typeof screenSchema>;

/** The answers of a class that the teacher has opened, and the names of the files that do not belong to them. */
const gradedSchema = v.object({
  ...v.pick(assignmentSchema, ['title', 'tasks']).entries,
  sheets: v.array(answersSchema),
  skipped: v.array(v.string()),
});
export type Graded = v.InferOutput<typeof gradedSchema>;

const deskSchema = v.object({
  screen: screenSchema,
  /** The list to which a round returns, and the topic to which the long one is limited. */
  list: v.optional(v.picklist(['first', 'all']), 'first'),
  topic: v.optional(v.nullable(v.picklist(topics)), null),
  /** The round of practice, and one for each assignment. */
  rounds: v.record(v.string(), roundSchema),
  graded: v.optional(v.nullable(gradedSchema), null),
  /** The assignment that a teacher is making. */
  draft: v.object({
    title: v.string(),
    questions: v.array(v.string()),
    goal: v.string(),
    hidden: v.string(),
    seed: v.number(),
  }),
});
type Desk = v.InferOutput<typeof deskSchema>;

export interface StudyState extends Desk {
  readonly progress: Progress;
  /** A question about the user's own run. It covers the screen, and is not saved. */
  readonly live: { readonly exercise: Exercise; readonly given: Given; readonly asked: readonly LiveExercise[] } | null;
  /** The words that filter the long list. */
  readonly filter: string;
  /** Whether the user has come back to a list from a round, and not through its tab. */
  readonly hasReturned: boolean;
  readonly notice: (Sentence & { readonly isError: boolean; readonly file?: string }) | null;
}
export type StudyStore = StoreApi<StudyState>;

export const practice = 'practice';

const emptyDesk: Desk = {
  ...{ screen: { type: 'first' }, list: 'first', topic: null },
  rounds: {},
  graded: null,
  draft: { title: '', questions: [], goal: '', hidden: '', seed: 0 },
};

/** It saves the progress and the desk after each change. */
export function createStudyStore(memory: Memory): StudyStore {
  const stored = (): Progress => recall(memory, 'progress', progressSchema) ?? noProgress;
  const store = createStore<StudyState>()(() => ({
    ...(recall(memory, 'study', deskSchema) ?? emptyDesk),
    ...{
      progress: stored(),
      live: null,
      notice: null,
      filter: '',
      hasReturned: false,
    },
  }));
  store.subscribe(({ progress, screen, list, topic, rounds, graded, draft }, before) => {
    const desk: Desk = { screen, list, topic, rounds, graded, draft };
    if (Object.entries(desk).some(([key, value]) => value !== before[key as keyof Desk]))
      memory.write('study', JSON.stringify(desk));
    if (progress === before.progress) return;
    // Another tab may have added attempts.
    const text = JSON.stringify({ ...joined(stored(), progress), interviewAt: progress.interviewAt });
    memory.write('progress', text);
    if (memory.read('progress') !== text)
      store.setState({ notice: { id: 'study.notSaved', values: {}, isError: true } });
  });
  return store;
}

/** What this version cannot read stays under another key, because the next change would overwrite it. */
function recall<T>(memory: Memory, key: string, schema: v.GenericSchema<unknown, T>): T | null {
  const text = memory.read(key);
  const read = text === null ? null : readData(text, schema, 'progress');
  if (text !== null && !read?.ok) memory.write(`${key}.unreadable`, text);
  return read?.ok ? read.value : null;
}

export const show = (store: StudyStore, screen: Screen): void =>
  store.setState(({ list }) => ({
    ...{ screen, live: null, notice: null, hasReturned: false },
    list: screen.type === 'first' || screen.type === 'all' ? screen.type : list,
  }));

export const showList = (store: StudyStore): void =>
  store.setState(({ list }) => ({ screen: { type: list }, live: null, notice: null, hasReturned: true }));

export const changeRound = (store: StudyStore, key: string, round: Round): void =>
  store.setState(({ rounds }) => ({ rounds: { ...rounds, [key]: round } }));
