import type { SavedRun } from '../sharing/saved-run';
import type { Lesson } from './lesson';
import type { Library } from './staging';

/** What has brought some code, as plain data that a worker can rehearse. Its inputs need not be among those of the exam. */
export type Carrier =
  | { readonly type: 'saved'; readonly saved: SavedRun }
  | { readonly type: 'scenario' | 'trace'; readonly text: string }
  | CarriedLessons
  | { readonly type: 'tasks'; readonly tasks: readonly CarriedTask[] };

interface CarriedLessons extends Omit<Library, 'entries'> {
  readonly type: 'lessons';
  readonly lessons: readonly Lesson[];
  /** In the order of the library, because a setup without a protocol takes the first. */
  readonly protocols: readonly string[];
}

export const carrierOf = (lessons: readonly Lesson[], { entries, scenarios, questions }: Library): Carrier => ({
  type: 'lessons',
  lessons,
  protocols: entries.map(({ protocol }) => protocol.id),
  scenarios,
  questions,
});

/** Only a teacher's goal has a scenario. Other tasks name a shipped question. */
export interface CarriedTask {
  readonly scenario?: string | undefined;
  readonly revision?: number | undefined;
}

let current: Carrier | null = null;

/** The carrier that is being opened. */
export const currentCarrier = (): Carrier | null => current;

/** Names the carrier of all code that `open` meets. The outermost counts, because one consent holds for all its parts. */
export function carrying<T>(carrier: Carrier, open: () => T): T {
  const outer = current;
  current ??= carrier;
  try {
    return open();
  } finally {
    current = outer;
  }
}
