import { type Calendar, interviewDayOf } from './calendar';
import { type Progress, scopeOf } from './progress';
import { answersIn, type DatedAnswer, dueDayOf, type Retentions, withAnswers } from './schedule';
import type { SubjectHead } from './subjects';

export interface PlanInputs {
  /** All of them, in the order of the course. */
  readonly subjects: readonly SubjectHead[];
  readonly progress: Progress;
  readonly calendar: Calendar;
}

/** The questions of one day. */
export interface DayList {
  readonly day: number;
  /** Those that the student has never seen, the most often asked first. Empty without an interview. */
  readonly fresh: readonly string[];
  /** Those that are due, the longest first. */
  readonly reviews: readonly string[];
}

/** Every count of questions on the page comes from here. */
export interface StudyPlan {
  /** No answer of today changes it. */
  readonly today: DayList;
  /** The part of it that has no answer today. */
  readonly open: DayList;
  /** When each question of the chosen topics returns, if the student has seen it. */
  readonly dueDays: ReadonlyMap<string, number>;
  /** The later days that have questions, up to the interview, if the student explains each open question on its day. */
  laterDays(): Iterable<DayList>;
}

/** What stays the same from day to day. */
interface Goal {
  readonly interviewDay: number | null;
  /** A rare question that the student has met elsewhere also returns in a plan for the frequent ones. */
  readonly reviewed: readonly SubjectHead[];
  /** In the order of learning. */
  readonly planned: readonly string[];
}

export function planOf({ subjects, progress, calendar }: PlanInputs): StudyPlan {
  const goal = {
    interviewDay: interviewDayOf(progress, calendar),
    reviewed: inTopics(progress, subjects),
    planned: inPlanOrder(inScope(progress, subjects)),
  };
  const answers = answersIn(progress, calendar);
  const earlier = answers.filter(({ day }) => day < calendar.today);
  const todays = answers.filter(({ day }) => day === calendar.today);
  const atMidnight = withAnswers(new Map(), earlier);
  const present = withAnswers(atMidnight, todays);
  const today = dayListOf(calendar.today, atMidnight, goal);
  const isOpen = (id: string): boolean => present.get(id)?.day !== today.day;
  const open = { ...today, fresh: today.fresh.filter(isOpen), reviews: today.reviews.filter(isOpen) };
  return { today, open, dueDays: dueDaysOf(present, goal), laterDays: () => daysAfter(open, present, goal) };
}

/** What a day asks, given the answers before it. The unseen questions are spread evenly, and leave the last day for reviews. */
function dayListOf(day: number, retentions: Retentions, goal: Goal): DayList {
  const { interviewDay, planned } = goal;
  const unseen = planned.filter((id) => !retentions.has(id));
  const share = interviewDay === null ? 0 : Math.ceil(unseen.length / Math.max(1, interviewDay - 1 - day));
  const due = [...dueDaysOf(retentions, goal)].filter(([, dueDay]) => dueDay <= day);
  return { day, fresh: unseen.slice(0, share), reviews: due.toSorted(([, a], [, b]) => a - b).map(([id]) => id) };
}

function dueDaysOf(retentions: Retentions, { reviewed, interviewDay }: Goal): ReadonlyMap<string, number> {
  const dueDays = new Map<string, number>();
  for (const { id, rank } of reviewed) {
    const retention = retentions.get(id);
    if (retention) dueDays.set(id, dueDayOf(retention, rank !== null, interviewDay));
  }
  return dueDays;
}

/** No question waits longer, and a date can be centuries away. */
const mostDaysAhead = 366;

function* daysAfter(open: DayList, present: Retentions, goal: Goal): Generator<DayList> {
  const lastDay = Math.min(open.day + mostDaysAhead, goal.interviewDay ?? Number.POSITIVE_INFINITY);
  let [list, retentions] = [open, present];
  while (list.day < lastDay) {
    retentions = withAnswers(retentions, explainedOn(list));
    list = dayListOf(list.day + 1, retentions, goal);
    if (questionsIn(list).length > 0) yield list;
  }
}

const explainedOn = (list: DayList): readonly DatedAnswer[] =>
  questionsIn(list).map((question) => ({ question, day: list.day, attempt: { isRight: true, said: 4 } }));

export const questionsIn = ({ fresh, reviews }: DayList): readonly string[] => [...fresh, ...reviews];

export const inTopics = <T extends SubjectHead>(progress: Progress, subjects: readonly T[]): readonly T[] =>
  subjects.filter(({ part }) => !scopeOf(progress).leftOut.includes(part));

/** The subjects that the plan teaches. */
export const inScope = <T extends SubjectHead>(progress: Progress, subjects: readonly T[]): readonly T[] =>
  inTopics(progress, subjects).filter(({ rank }) => rank !== null || scopeOf(progress).isAll);

function inPlanOrder(subjects: readonly SubjectHead[]): readonly string[] {
  const frequent = subjects.filter(({ rank }) => rank !== null).toSorted((a, b) => Number(a.rank) - Number(b.rank));
  return [...frequent, ...mixed(subjects.filter(({ rank }) => rank === null))].map(({ id }) => id);
}

/** Stretches each topic over the whole list, in its own order. So every day gets its share of each. */
function mixed(subjects: readonly SubjectHead[]): readonly SubjectHead[] {
  const placed = subjects.map((subject) => {
    const topic = subjects.filter(({ part }) => part === subject.part);
    return { subject, place: topic.indexOf(subject) / topic.length };
  });
  return placed.toSorted((a, b) => a.place - b.place).map(({ subject }) => subject);
}
