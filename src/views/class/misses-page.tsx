import { type JSX, useEffect, useMemo } from 'react';
import { unpackMisses } from '../../class/misses';
import { useWords } from '../../i18n/use-words';
import { useCourse } from '../course/use-course';
import { useHeading } from '../screen/use-heading';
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
      <h1>{t('class.misses')}</h1>
      {misses === null ? <p role="alert">{t('class.misses.damaged')}</p> : <MissList misses={misses} course={course} />}
    </main>
  );
}
