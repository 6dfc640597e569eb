import { listedIn } from '../../../engine/lessons/contents';
import { type Calendar, inTopics, openToday, planOf } from '../model/plan';
import { roundLength } from '../model/progress';
import { questionOf } from '../model/round';
import { dueOf, roundOf } from '../model/schedule';
import { frequentOf, idsOf, inStudyOrder, type Subject, type Syllabus, subjectsOf } from '../model/subjects';
import { practice, type StudyState } from './study-store';
import type { Study } from './use-study';

type Learner = Syllabus & Pick<Study, 'store' | 'now'>;

/** The list that the user has chosen: the frequent subjects, those of a part or a lesson, or all. */
export function chosenOf({ list, topic }: Pick<StudyState, 'list' | 'topic'>, syllabus: Syllabus): readonly Subject[] {
  const { questions, lessons } = syllabus;
  const all = subjectsOf(syllabus);
  if (list === 'first') return frequentOf(all);
  const own = lessons.filter(({ id, part }) => id === topic || part === topic);
  const listed = idsOf(own.flatMap((each) => listedIn(each, 'question', questions, lessons)));
  return own.length === 0
    ? all
    : all.filter(({ id, lesson }) => listed.includes(id) || (lesson && own.includes(lesson)));
}

/** What follows a round. The user finishes the chosen list first, and hears when the short one is done. */
export function sequelOf(study: Learner): { readonly next: readonly string[]; readonly isBeyond: boolean } {
  const { list, topic, rounds } = study.store.getState();
  const asked = rounds[practice]?.items.map(questionOf) ?? [];
  // The questions of this round wait while there are others.
  const roundFrom = (subjects: readonly Subject[]): readonly string[] => {
    const others = nextRound(study, subjects, asked);
    return others.length > 0 ? others : nextRound(study, subjects);
  };
  const left = roundFrom(chosenOf({ list, topic }, study));
  return {
    next: left.length > 0 ? left : roundFrom(subjectsOf(study)),
    isBeyond: list === 'first' && left.length === 0,
  };
}

/** What is due, then what the plan has for today, then new subjects. A list of one part or lesson ignores the plan. */
export function nextRound(
  study: Learner,
  subjects: readonly Subject[],
  skipped: readonly string[] = [],
): readonly string[] {
  const { progress, list, topic } = study.store.getState();
  const now = study.now();
  const calendar = calendarAt(now);
  const plan = list === 'all' && topic !== null ? [] : planOf(progress, subjectsOf(study), calendar);
  const isWanted = (id: string): boolean => !skipped.includes(id);
  const ids = idsOf(inStudyOrder(plan.length > 0 ? inTopics(progress, subjects) : subjects)).filter(isWanted);
  const planned = openToday(plan, progress, calendar).filter(isWanted);
  return [...new Set([...dueOf(progress, ids, now), ...planned, ...roundOf(progress, ids, now)])].slice(0, roundLength);
}

/** In all lists and topics. */
export const allDue = (study: Learner): readonly string[] =>
  dueOf(study.store.getState().progress, idsOf([...study.questions, ...study.cards]), study.now());

export function calendarAt(now: number): Calendar {
  const date = new Date(now);
  return { offset: -60_000 * date.getTimezoneOffset(), today: date.setHours(0, 0, 0, 0) };
}
