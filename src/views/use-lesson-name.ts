import type { LessonHead } from '../course/lesson';
import { titleOf } from '../course/lesson-text';
import { useWords } from '../i18n/use-words';
import { usePage } from '../page/use-page';

/** The title of a lesson. Null stands for all that belongs to none. */
export function useLessonName(): (lesson: LessonHead | null) => string {
  const t = useWords();
  const language = usePage((page) => page.language);
  return (lesson) => (lesson === null ? t('course.others') : titleOf(lesson, language));
}
