import { type JSX, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { PerformedLesson } from '../../../engine/lessons/perform-lesson';
import { Select } from '../../../ui/controls';
import { useNamed } from '../../course/ui/around/links';
import { useCourse } from '../../course/ui/use-course';

interface LessonChoiceProps {
  readonly label: string;
  take(lesson: PerformedLesson): void;
}

/** Chooses a shipped lesson. */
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
      choose={(id) => void lateLesson(id).then(({ links: _, ...lesson }) => take(lesson), fail)}
    >
      <option value="" disabled>
        {label}
      </option>
    </Select>
  );
}
