import { type JSX, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { Select } from '../../../ui/controls';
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
  const names = new Map(lessons.map((lesson) => [lesson.id, t('course.named', named(lesson))]));
  return (
    <Select
      className="lecture-lessons"
      aria-label={label}
      data-testid="lecture-lessons"
      value=""
      values={[...names.keys()]}
      say={(id: string) => names.get(id) ?? id}
      choose={(id) => void lateLesson(id).then(({ links: _, ...lesson }) => take(lectureOf(lesson)), fail)}
    >
      <option value="" disabled>
        {label}
      </option>
    </Select>
  );
}
