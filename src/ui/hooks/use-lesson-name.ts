import { useWords } from '../../engine/i18n/use-words';
import type { LessonHead } from '../../engine/lessons/lesson';
import { titleOf } from '../../engine/lessons/lesson-text';
import { usePage } from '../../state/page/use-page';

/** The title of a lesson. Null stands for all that belongs to none. */
export function useLessonName(): (lesson: LessonHead | null) => string {
  const t = useWords();
  const language = usePage((page) => page.language);
  return (lesson) => (lesson === null ? t('course.others') : titleOf(lesson, language));
}
