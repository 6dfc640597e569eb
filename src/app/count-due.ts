import outline from 'virtual:built/outline';
import * as v from 'valibot';
import { progressSchema } from '../features/practice/model/progress';
import { dueOf } from '../features/practice/model/schedule';

/** How many questions and flash cards are due, by the stored progress. */
export function countDue(stored: string): number {
  const read = v.safeParse(v.pipe(v.string(), v.parseJson(), progressSchema), stored);
  const ids = [...outline.questions.map(({ id }) => id), ...outline.cardIds];
  return read.success ? dueOf(read.output, ids, Date.now()).length : 0;
}
