import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { Button } from '../../../ui/controls';
import { InLanguage } from '../../../ui/controls/in-language';
import { type Course, usePractise } from '../../course/ui/use-course';
import type { Miss } from '../model/misses';

interface MissListProps {
  readonly misses: readonly Miss[];
  /** Until it has loaded, the list offers no practice. */
  readonly course: Course | null;
}

export function MissList({ misses, course }: MissListProps): JSX.Element {
  const t = useWords();
  const practise = usePractise();
  const questions = (course?.questions ?? [])
    .map(({ id }) => id)
    .filter((id) => misses.some(({ practice }) => practice.includes(id)));
  return (
    <>
      {misses.length === 0 && <p>{t('class.misses.none')}</p>}
      {misses.map(({ question, chosen, right, at }) => (
        <section key={`${at} ${question}`} data-testid="class-miss">
          <h2>
            <InLanguage text={question} />
          </h2>
          <p>
            {t('class.misses.chosen', { option: '' })}
            <InLanguage text={chosen} />
          </p>
          <p>
            {t('class.misses.right', { option: '' })}
            <InLanguage text={right} />
          </p>
        </section>
      ))}
      {questions.length > 0 && (
        <p className="class-buttons">
          {t('class.misses.listed')}
          <Button kind="primary" data-testid="class-practise" onClick={() => practise({ questions })}>
            {t('class.misses.practise')}
          </Button>
        </p>
      )}
    </>
  );
}
