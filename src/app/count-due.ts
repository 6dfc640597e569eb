import outline from 'virtual:built/outline';
import * as v from 'valibot';
import { planOf } from '../features/practice/model/plan';
import { noProgress, progressSchema, shownOf, shownSchema } from '../features/practice/model/progress';
import { calendarAt } from '../features/practice/ui/calendar-at';

/** How many questions and flash cards are left to review today, by the stored texts of the progress. */
export function countDue(stored: Readonly<Record<'progress' | 'shown', string | null>>): number {
  const read = v.safeParse(v.pipe(v.string(), v.parseJson(), progressSchema), stored.progress);
  const shown = v.safeParse(v.pipe(v.string(), v.parseJson(), shownSchema), stored.shown);
  const known = read.success ? read.output : noProgress;
  const progress = { ...known, ...shownOf(known, { shown: shown.success ? shown.output : [] }) };
  return planOf({ subjects: outline.subjects, progress, calendar: calendarAt(Date.now()) }).open.reviews.length;
}
