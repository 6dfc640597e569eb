import { type ComponentType, createContext, use } from 'react';
import { useStore } from 'zustand';
import type { Lesson, Link, ListedLesson } from '../../course/lesson';
import type { PerformedLesson } from '../../course/perform-lesson';
import type { Library } from '../../course/staging';
import { assert } from '../../kernel/assert';
import type { PageStore } from '../../page/contract';
import { openLink } from '../../page/open-link';
import type { Clock } from '../../player/playback';
import type { Background } from '../../study/background';
import type { Progress } from '../../study/progress';
import type { StudyStore } from '../study/study-store';

/** A button at the end of a lesson, which leads out of the course. */
export interface LessonOffer {
  readonly lesson: string;
  readonly labelId: string;
  open(page: PageStore): void;
}

/** One question, or those of a lesson. Null means those that are due, of all lessons. */
export type Practised = { readonly question: string } | { readonly lesson: string | null };

/** What the course needs from the app. */
export interface Course {
  /** In their order. */
  readonly lessons: readonly ListedLesson[];
  readonly library: Library;
  readonly pages: readonly Background[];
  readonly offers: readonly LessonOffer[];
  /** It has the progress, which the study mode shares. */
  readonly store: StudyStore;
  /** Loads and performs one of `lessons`. See `lateData`. */
  lateLesson(id: string): Promise<PerformedLesson>;
  /** Loads all lessons, and does not perform them. */
  lateTexts(): Promise<readonly Lesson[]>;
  /** The list of the user's own lectures. It loads on demand. */
  readonly Lectures: ComponentType;
  /** Starts a round, and shows it. */
  practise(practised: Practised): void;
  /** The page that has opened the course. The picture of each stop has another one. */
  readonly main: PageStore;
  readonly clock: Clock;
}

export const CourseContext = createContext<Course | null>(null);

export function useCourse(): Course {
  const course = use(CourseContext);
  assert(course !== null, 'the app provides the course');
  return course;
}

export const useProgress = (): Progress => useStore(useCourse().store, ({ progress }) => progress);

/** Opens a link, with a way back to the present place. */
export function useFollow(): (link: Link) => void {
  const { main, library, clock } = useCourse();
  return (link) => openLink(main, link, { registry: library, clock });
}
