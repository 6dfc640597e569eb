import { type JSX, useEffect, useMemo } from 'react';
import { type Miss, unpackMisses } from '../../class/misses';
import { useWords } from '../../i18n/use-words';
import { Button } from '../controls';
import { useCourse } from '../course/use-course';
import { useHeading } from '../screen/use-heading';
import { practiseLater } from './attend';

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
      {misses === null ? <p role="alert">{t('class.misses.damaged')}</p> : <MissList misses={misses} />}
    </main>
  );
}

export function MissList({ misses }: { readonly misses: readonly Miss[] }): JSX.Element {
  const t = useWords();
  const { practise, library } = useCourse();
  const isPractised = library.questions.some(({ id }) => misses.some(({ practice }) => practice.includes(id)));
  return (
    <>
      {misses.length === 0 && <p>{t('class.misses.none')}</p>}
      {misses.map(({ question, chosen, right, at }) => (
        <section key={`${at} ${question}`} data-testid="class-miss">
          <h2>{question}</h2>
          <p>{t('class.misses.chosen', { option: chosen })}</p>
          <p>{t('class.misses.right', { option: right })}</p>
        </section>
      ))}
      {isPractised && (
        <p className="class-buttons">
          {t('class.misses.listed')}
          <Button className="primary" data-testid="class-practise" onClick={() => practise({ lesson: null })}>
            {t('class.misses.practise')}
          </Button>
        </p>
      )}
    </>
  );
}
