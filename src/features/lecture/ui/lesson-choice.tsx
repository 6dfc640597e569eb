import { type JSX, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { useNamed } from '../../course/ui/around/links';
import { useCourse } from '../../course/ui/use-course';
import type { Lecture } from '../model/lecture';
import { lectureOf } from '../model/open-lecture';

interface LessonChoiceProps {
  readonly label: string;
  take(lecture: Lecture): void;
}

/** Chooses a shipped lesson, and hands it over as a lecture. */
export function LessonChoice({ label, take }: LessonChoiceProps): JSX.Element {
  const t = useWords();
  const named = useNamed();
  const { lessons, lateLesson } = useCourse();
  const [failure, fail] = useState<unknown>(null);
  // The boundary of this part offers to load it again.
  if (failure !== null) throw failure;
  return (
    <select
      className="course-button lecture-lessons"
      aria-label={label}
      data-testid="lecture-lessons"
      value=""
      onChange={({ target }) =>
        void lateLesson(target.value).then(({ links: _, ...lesson }) => take(lectureOf(lesson)), fail)
      }
    >
      <option value="" disabled>
        {label}
      </option>
      {lessons.map((lesson) => (
        <option key={lesson.id} value={lesson.id}>
          {t('course.named', named(lesson))}
        </option>
      ))}
    </select>
  );
}
