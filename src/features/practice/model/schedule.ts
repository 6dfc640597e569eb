import { type Card, createEmptyCard, fsrs, type Grade, Rating } from 'ts-fsrs';
import type { Calendar } from './calendar';
import { type Attempt, day as dayMs, isSuccess, type Mark, markAfter, type Progress } from './progress';

/** One answer to a question. */
export interface DatedAnswer {
  readonly question: string;
  readonly day: number;
  /** Null if the student has asked to be shown. */
  readonly attempt: Omit<Attempt, 'question' | 'seed' | 'at'> | null;
}

/** What the answers so far say about one question. */
export interface Retention {
  readonly card: Card;
  readonly mark: Mark;
  /** The last day with an answer, and whether any answer of that day was no success. */
  readonly day: number;
  readonly hasFailed: boolean;
}

/** By question. One that was never asked is missing. */
export type Retentions = ReadonlyMap<string, Retention>;

/** The round itself repeats a missed question, so the scheduler counts only days. */
const scheduler = fsrs({ enable_short_term: false, maximum_interval: 365 });
const grades: Readonly<Record<Mark, Grade>> = {
  ...{ unseen: Rating.Again, understood: Rating.Again },
  ...{ predicted: Rating.Hard, explained: Rating.Good },
};

/** The oldest day first. */
export function answersIn({ attempts, shown = [] }: Progress, { dayOf }: Calendar): readonly DatedAnswer[] {
  return [
    ...attempts.map((attempt) => ({ question: attempt.question, day: dayOf(attempt.at), attempt })),
    ...shown.flatMap(({ question, at, later = [] }) =>
      [at, ...later].map((each) => ({ question, day: dayOf(each), attempt: null })),
    ),
  ].toSorted((a, b) => a.day - b.day);
}

/** No answer may be older than one that came before it. */
export function withAnswers(before: Retentions, answers: readonly DatedAnswer[]): Retentions {
  const retentions = new Map(before);
  for (const answer of answers)
    retentions.set(answer.question, retentionAfter(retentions.get(answer.question), answer));
  return retentions;
}

function retentionAfter(before: Retention | undefined, { day, attempt }: DatedAnswer): Retention {
  // The scheduler counts the days of UTC, so it gets the student's date as a date in UTC.
  const { card, mark } = before ?? { card: createEmptyCard(day * dayMs), mark: 'unseen' };
  if (attempt === null) return { card, mark, day, hasFailed: true };
  const next = markAfter(mark, attempt);
  return {
    card: scheduler.next(card, day * dayMs, grades[next]).card,
    mark: next,
    day,
    hasFailed: !isSuccess(attempt) || (before?.day === day && before.hasFailed),
  };
}

/**
 * The day on which a question returns, always after that of its last answer. The day before an interview also has the frequent
 * questions, those that the student cannot explain yet, and those that would return on the day itself.
 */
export function dueDayOf(retention: Retention, isFrequent: boolean, interviewDay: number | null): number {
  const { card, mark, day, hasFailed } = retention;
  const due = day + (hasFailed ? 1 : Math.max(1, card.scheduled_days));
  if (interviewDay === null || day >= interviewDay - 1) return due;
  return isFrequent || mark !== 'explained' || due === interviewDay ? Math.min(due, interviewDay - 1) : due;
}
