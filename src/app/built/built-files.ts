import type { LanguageTag } from '../../engine/i18n/languages';
import type { FlashCard } from '../../engine/lessons/flash-cards';
import type { Lesson, LessonHead } from '../../engine/lessons/lesson';
import type { Question } from '../../engine/questions/question';
import type { TabRuns } from '../../engine/runs/protocol-tab';
import type { Course, OpenedLesson } from '../../features/course/ui/use-course';
import type { BuiltFigures, FigureMarkups } from '../../features/practice/ui/figure/built-figure';
import type { PackedIndex, PackedTerms } from '../../features/search/model/packed-index';
import type { Listing } from '../../features/search/ui/listing';

/** The data that the build makes, by the name of its file. With it, a screen needs no protocol that it does not run. */
export type BuiltFiles = CourseFiles & SearchFiles & FigureFiles & TabFiles;

export type TabFiles = Readonly<Record<`tabs-${LanguageTag}`, Readonly<Record<string, TabRuns>>>>;

export type FigureFiles = { readonly figures: BuiltFigures['heads'] } & Readonly<
  Record<`figures-${LanguageTag}`, FigureMarkups>
>;

export type CourseFiles = { readonly outline: Outline; readonly cards: readonly FlashCard[] } & Readonly<
  Record<`lessons/${string}`, LessonFile>
>;

export type SearchFiles = Readonly<
  Record<`listing-${LanguageTag}`, Listing> &
    Record<`search-${LanguageTag}`, PackedIndex> &
    Record<'terms-latin' | 'terms-han', PackedTerms>
>;

interface Outline extends Pick<Course, 'questions' | 'subjects' | 'strips'> {
  /** In their order. */
  readonly lessons: readonly LessonHead[];
}

export interface LessonFile extends Pick<OpenedLesson, 'links'> {
  readonly lesson: Lesson;
  /** Those that its stops run. */
  readonly protocols: readonly string[];
  /** Those whose key points it shows. */
  readonly questions: readonly Question[];
}
