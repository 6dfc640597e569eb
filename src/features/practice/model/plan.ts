import { day, type Progress } from './progress';

/** The questions of one day before an interview. */
export interface PlannedDay {
  /** Days from today. */
  readonly day: number;
  readonly questions: readonly string[];
}

/**
 * Spreads the questions that the user has never answered right over the days before the interview, in their order and as evenly as
 * possible. A day without a question is left out. What the user does today stays in today's list, so the plan changes only overnight.
 * `today` is the start of the user's day, and `offset` is what the user's clock is ahead of UTC. Empty without a date that is still to come.
 */
export function planOf(
  { interviewAt, attempts }: Progress,
  questions: readonly string[],
  { today, offset }: { readonly today: number; readonly offset: number },
): readonly PlannedDay[] {
  // The date is stored as its midnight in UTC.
  const left = Math.round(((interviewAt ?? 0) - offset - today) / day);
  if (interviewAt === null || left < 0) return [];
  const known = new Set(attempts.flatMap(({ question, at, isRight }) => (isRight && at < today ? question : [])));
  const open = questions.filter((id) => !known.has(id));
  const days = Math.min(Math.max(1, left), open.length);
  const startOf = (i: number): number => Math.ceil((i * open.length) / days);
  return Array.from({ length: days }, (_, i) => ({ day: i, questions: open.slice(startOf(i), startOf(i + 1)) }));
}
