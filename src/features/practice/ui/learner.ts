import { useEffect, useReducer } from 'react';
import type { Learner } from '../model/next-round';
import { planOf } from '../model/plan';
import { type Syllabus, subjectsOf } from '../model/subjects';
import { calendarAt } from './calendar-at';
import { practice } from './study-store';
import { type Study, useStudy, useStudyState } from './use-study';

export type LearnersStudy = Syllabus & Pick<Study, 'store' | 'now'>;

/** Several views of one screen need the plan, and it replays all attempts. */
const lastLearners = new WeakMap<LearnersStudy, Learner>();

export function learnerOf(study: LearnersStudy): Learner {
  const { questions, lessons, store } = study;
  const { progress, list, rounds } = store.getState();
  const calendar = calendarAt(study.now());
  const last = lastLearners.get(study);
  const inputs = { subjects: last?.subjects ?? subjectsOf(study), progress, calendar };
  const plan = last?.progress === progress && last.calendar.today === calendar.today ? last.plan : planOf(inputs);
  const learner = { ...inputs, questions, lessons, list, round: rounds[practice], plan };
  lastLearners.set(study, learner);
  return learner;
}

/** Renders again after each change of the study mode, and on a new day. */
export function useLearner(): Learner {
  const study = useStudy();
  useStudyState((state) => state);
  const [, render] = useReducer((count: number) => count + 1, 0);
  const learner = learnerOf(study);
  const { today } = learner.calendar;
  useEffect(() => {
    // A timer for midnight would be late after the device has slept.
    const timer = setInterval(() => calendarAt(study.now()).today !== today && render(), dayCheckMs);
    return () => clearInterval(timer);
  }, [study, today]);
  return learner;
}

const dayCheckMs = 1000;
