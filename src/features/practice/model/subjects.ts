import { assert } from '../../../engine/kernel/assert';
import { byLesson, listedIn } from '../../../engine/lessons/contents';
import type { FlashCard } from '../../../engine/lessons/flash-cards';
import type { Lesson, LessonHead } from '../../../engine/lessons/lesson';
import { questionsOf } from '../../../engine/lessons/openings';
import { type KeyPoints, keyPointsOf } from '../../../engine/lessons/stop-text';
import type { Question } from '../../../engine/questions/question';

export interface Syllabus {
  readonly questions: readonly Question[];
  readonly cards: readonly FlashCard[];
  /** In their order. */
  readonly lessons: readonly LessonHead[];
}

/** What the plan needs to know of a subject. */
export interface SubjectHead {
  readonly id: string;
  /** The part of the course. Empty if it has none. */
  readonly part: string;
  /** Its place among the frequent questions, or null. */
  readonly rank: number | null;
}

/** One thing to practise. Lists, rounds and plans treat questions and flash cards alike. */
export interface Subject extends SubjectHead {
  readonly source: Question | FlashCard;
  readonly lesson: LessonHead | null;
  readonly isFrequent: boolean;
}

/** All of them, in the order of the course. */
export function subjectsOf({ questions, cards, lessons }: Syllabus): readonly Subject[] {
  const groups = byLesson('question', questions, lessons);
  return [...lessons, null].flatMap((lesson) =>
    [
      ...(groups.find((group) => group.lesson === lesson)?.members ?? []),
      ...cards.filter((card) => card.lesson === lesson?.id),
    ].map((source) => ({
      id: source.id,
      part: lesson?.part ?? '',
      rank: source.first,
      source,
      lesson,
      isFrequent: source.first !== null,
    })),
  );
}

/** The questions of its stops, then those that it lists, then its flash cards. */
export function subjectsOfLesson(lesson: Lesson, syllabus: Syllabus): readonly Subject[] {
  const { questions, cards, lessons } = syllabus;
  const listed = [
    ...listedIn(lesson, 'question', questions, lessons),
    ...cards.filter((card) => card.lesson === lesson.id),
  ];
  const all = subjectsOf(syllabus);
  return [...new Set([...questionsOf(lesson.stops), ...idsOf(listed)])].flatMap((id) =>
    all.filter((each) => each.id === id),
  );
}

/** The most often asked comes first. */
export const frequentOf = (subjects: readonly Subject[]): readonly Subject[] =>
  subjects.filter(({ isFrequent }) => isFrequent).toSorted((a, b) => Number(a.source.first) - Number(b.source.first));

/** The frequent ones, then the others in the given order. */
export const inStudyOrder = (subjects: readonly Subject[]): readonly Subject[] => [
  ...frequentOf(subjects),
  ...subjects.filter(({ isFrequent }) => !isFrequent),
];

export function keyPointsIn(source: Subject['source'], language: string): KeyPoints {
  if (source.kind !== 'card') return keyPointsOf(source, language);
  const keyPoints = source.texts[language];
  assert(keyPoints !== undefined, 'a flash card has every language');
  return keyPoints;
}

export const idsOf = (all: readonly { readonly id: string }[]): readonly string[] => all.map(({ id }) => id);
