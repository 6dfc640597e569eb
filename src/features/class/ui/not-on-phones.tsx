import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { inLanguage } from '../../../engine/lessons/lesson-text';
import type { PerformedLesson } from '../../../engine/lessons/perform-lesson';
import { usePage } from '../../../state/page/use-page';
import { Button } from '../../../ui/controls';
import { fileNameOf } from '../../../ui/files/file-name';
import { saveLectureFile } from '../../lecture/ui/lecture-file';
import { publicText } from './lecture-parcel';

/** Says that a PDF and `count` pictures do not reach the phones, and offers the slides as a file. */
export function NotOnPhones({
  lesson,
  count,
}: {
  readonly lesson: PerformedLesson;
  readonly count: number;
}): JSX.Element | null {
  const t = useWords();
  const language = usePage((page) => page.language);
  if (count === 0 && lesson.pdf === undefined) return null;
  return (
    <p role="note" className="slide-remark">
      {lesson.pdf !== undefined && t('lecture.relayWithoutPdf')} {count > 0 && t('lecture.overRelay', { count })}{' '}
      <Button onClick={() => void saveLectureFile(fileNameOf(inLanguage(lesson.title, language)), publicText(lesson))}>
        {t('lecture.saveForStudents')}
      </Button>
    </p>
  );
}
