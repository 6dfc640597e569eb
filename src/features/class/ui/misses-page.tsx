import { type JSX, useEffect, useMemo } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { Notice } from '../../../ui/controls';
import { ScreenTitle } from '../../../ui/screen/screen-title';
import { useHeading } from '../../../ui/screen/use-heading';
import { useCourse } from '../../course/ui/use-course';
import { unpackMisses } from '../model/misses';
import { MissList } from './miss-list';
import { practiseLater } from './practise-later';

/** What the link at the end of a class opens. */
export function MissesPage({ code }: { readonly code: string }): JSX.Element {
  const t = useWords();
  const course = useCourse();
  const misses = useMemo(() => unpackMisses(code), [code]);
  useHeading(t('class.misses'));
  useEffect(() => practiseLater(misses ?? [], course), [misses, course]);
  return (
    <main className="course-sheet">
      <ScreenTitle>{t('class.misses')}</ScreenTitle>
      {misses === null ? (
        <Notice tone="error">{t('class.misses.damaged')}</Notice>
      ) : (
        <MissList misses={misses} course={course} />
      )}
    </main>
  );
}
