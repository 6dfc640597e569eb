import { listedIn } from '../../../engine/lessons/contents';
import { interviewDayOf } from './calendar';
import { inTopics, type PlanInputs, questionsIn, type StudyPlan } from './plan';
import { type Progress, roundLength, scopeOf } from './progress';
import { hasAnswers, isFinished, questionOf, type Round } from './round';
import { answersIn } from './schedule';
import { idsOf, inStudyOrder, type Subject, type Syllabus } from './subjects';

/** The frequent questions or all. An address can change what a tab lists, so it is not part of the progress, which has the plan. */
export type QuestionListName = 'first' | 'all';

/** Everything that decides what a user should practise now. */
export interface Learner extends PlanInputs, Pick<Syllabus, 'questions' | 'lessons'> {
  readonly subjects: readonly Subject[];
  readonly list: QuestionListName;
  /** The last round of practice. */
  readonly round: Round | undefined;
  readonly plan: StudyPlan;
}

export interface NextRound {
  /** In the order of the course. */
  readonly questions: readonly string[];
  /** Whether the list has nothing left to ask, so that they come from outside it. */
  readonly isBeyond: boolean;
}

/** The list that the user has last chosen in the menu. */
export const storedList = (progress: Progress): QuestionListName => (scopeOf(progress).isAll ? 'all' : 'first');

/** The subjects of the list: the frequent ones or all, in the chosen topics. A rare one that the user has met returns, so it counts too. */
export const chosenOf = ({ list, subjects, progress, plan }: Learner): readonly Subject[] =>
  inTopics(progress, subjects).filter(({ id, isFrequent }) => isFrequent || list === 'all' || plan.dueDays.has(id));

/** The subjects of the list that the user has never seen, the most often asked first. */
export const unseenOf = (learner: Learner): readonly string[] =>
  idsOf(inStudyOrder(chosenOf(learner))).filter((id) => !learner.plan.dueDays.has(id));

/** Reviews leave this many places of a round to new questions. Otherwise a user who keeps missing them would never get further. */
const placesForNew = 2;

/** What is open today. Without an interview, or once the day is done, the list supplies the new questions, and then the rare ones do. */
export function nextRound(learner: Learner): NextRound {
  const { plan, progress, calendar, subjects } = learner;
  const { fresh, reviews } = plan.open;
  const followsPlan = interviewDayOf(progress, calendar) !== null && questionsIn(plan.open).length > 0;
  const listed = followsPlan ? fresh : unseenOf(learner);
  const isBeyond = listed.length + reviews.length === 0;
  const unseen = isBeyond ? unseenOf({ ...learner, list: 'all' }) : listed;
  const reviewed = reviews.slice(0, roundLength - Math.min(placesForNew, unseen.length));
  const chosen = [...reviewed, ...unseen].slice(0, roundLength);
  return { questions: idsOf(subjects).filter((id) => chosen.includes(id)), isBeyond: isBeyond && chosen.length > 0 };
}

/** The questions and flash cards of a lesson that have no answer today. If all have one, the user wants them again. */
export function lessonRound(
  { questions, lessons, subjects, progress, calendar }: Learner,
  id: string,
): readonly string[] {
  const listed = idsOf(
    lessons.flatMap((each) => (each.id === id ? listedIn(each, 'question', questions, lessons) : [])),
  );
  const own = idsOf(subjects.filter((subject) => listed.includes(subject.id) || subject.lesson?.id === id));
  const todays = answersIn(progress, calendar).filter(({ day }) => day === calendar.today);
  const open = own.filter((each) => !todays.some(({ question }) => question === each));
  return open.length > 0 ? open : own;
}

/**
 * The round of practice that the user has begun and not ended, unless they have only opened one question. Each day begins with its own
 * list. An extra question that the user has only looked at does not stay in the round.
 */
export function unfinishedRound({ round, calendar }: Learner): Round | undefined {
  if (round === undefined || isFinished(round)) return undefined;
  const items = round.items.filter(({ isPicked, given, result }) => !isPicked || result !== null || given.length > 0);
  const days = items.flatMap(({ result }) => (result ? calendar.dayOf(result.at) : []));
  const isGoingOn =
    days.length > 0
      ? Math.max(...days) >= calendar.today
      : items.length > 1 && (hasAnswers(round) || items.some(({ said }) => said !== undefined));
  return isGoingOn ? { ...round, items } : undefined;
}

/** The unfinished round, unless the user has left out its topics. */
export function roundToContinue(learner: Learner): Round | undefined {
  const round = unfinishedRound(learner);
  const ids = idsOf(inTopics(learner.progress, learner.subjects));
  const fits = round?.items.slice(round.position).every((item) => item.isPicked || ids.includes(questionOf(item)));
  return fits ? round : undefined;
}
