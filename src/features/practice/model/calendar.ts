import { day, type Progress } from './progress';

/** The student's own calendar. A day is the number of its date, and January 1, 1970 is 0. So summer time changes no difference. */
export interface Calendar {
  readonly today: number;
  dayOf(at: number): number;
}

/** A date is stored as its midnight in UTC, whatever the time zone of the student is. */
export const dayOfDate = (date: number): number => Math.floor(date / day);

/** Null without a date, or if it is past. */
export function interviewDayOf({ interviewAt }: Progress, { today }: Calendar): number | null {
  return interviewAt === null || dayOfDate(interviewAt) < today ? null : dayOfDate(interviewAt);
}
