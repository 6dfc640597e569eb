import { interviewDayOf } from './calendar';
import { chosenOf, type Learner, unseenOf } from './next-round';
import { type Level, levelOf, type Progress, progressBefore } from './progress';
import { questionOf, type Round } from './round';

/** What is left to do. `fresh` and `repeated` add up to the work for today. */
export type Outlook =
  | { readonly kind: 'noTopic' | 'firstVisit' }
  | { readonly kind: 'today'; readonly fresh: number; readonly repeated: number }
  | { readonly kind: 'due' | 'toLearn'; readonly count: number }
  /** `backOn` is the next day with questions. Null if none is left before the interview. */
  | { readonly kind: 'done'; readonly backOn: number | null };

/** What is open today. If nothing is, and there is no interview, what the list has left to learn. */
export function outlookOf(learner: Learner): Outlook {
  const { progress, calendar, plan } = learner;
  const [fresh, repeated] = [plan.open.fresh.length, plan.open.reviews.length];
  const hasInterview = interviewDayOf(progress, calendar) !== null;
  if (fresh + repeated > 0) return hasInterview ? { kind: 'today', fresh, repeated } : { kind: 'due', count: repeated };
  if (chosenOf(learner).length === 0) return { kind: 'noTopic' };
  if (!hasInterview && plan.dueDays.size === 0) return { kind: 'firstVisit' };
  const count = unseenOf(learner).length;
  if (!hasInterview && count > 0) return { kind: 'toLearn', count };
  const [next] = plan.laterDays();
  return { kind: 'done', backOn: next?.day ?? null };
}

export interface RoundChange {
  readonly kind: 'explained' | 'begun' | 'forgotten' | 'repeated';
  readonly count: number;
}

/** The best news about the questions of a round. Null if it has no answer. */
export function changeIn({ items }: Round, progress: Progress): RoundChange | null {
  const times = items.flatMap(({ result }) => result?.at ?? []);
  if (times.length === 0) return null;
  const before = progressBefore(progress, Math.min(...times));
  const asked = [...new Set(items.filter(({ result }) => result).map(questionOf))];
  const kinds = asked.map((id) => kindOfChange(levelOf(before, id), levelOf(progress, id)));
  const kind = (['explained', 'begun', 'forgotten'] as const).find((each) => kinds.includes(each)) ?? 'repeated';
  return { kind, count: kinds.filter((each) => each === kind).length };
}

function kindOfChange(before: Level, after: Level): RoundChange['kind'] {
  if (before === after) return 'repeated';
  if (after === 'explained') return 'explained';
  return before === 'new' ? 'begun' : 'forgotten';
}
