import type { Lesson, LessonHead } from '../../course/lesson';
import type { LanguageTag } from '../../i18n/languages';
import type { PackedIndex, PackedTerms } from '../../search/packed-index';
import type { Question } from '../../study/question';
import type { Course, OpenedLesson } from '../../views/course/use-course';
import type { Listing } from '../../views/story/find/listing';

/** The data that the build makes, by the name of its file. With it, a screen needs no protocol that it does not run. */
export type BuiltFiles = CourseFiles & SearchFiles;

export type CourseFiles = { readonly outline: Outline } & Readonly<Record<`lessons/${string}`, LessonFile>>;

export type SearchFiles = Readonly<
  Record<`listing-${LanguageTag}`, Listing> &
    Record<`search-${LanguageTag}`, PackedIndex> &
    Record<'terms-latin' | 'terms-han', PackedTerms>
>;

interface Outline extends Pick<Course, 'questions' | 'strips'> {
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
