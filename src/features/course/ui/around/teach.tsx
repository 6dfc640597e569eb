import type { JSX } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { parts } from '../../../../engine/lessons/lesson';
import { isOneFile } from '../../../../state/page/one-file';
import { followTo } from '../../../../state/page/open-link';
import { presenting } from '../../../../state/page/talk/presenting';
import { Button } from '../../../../ui/controls';
import { AddressField } from '../../../../ui/files/address-field';
import { ScreenTitle } from '../../../../ui/screen/screen-title';
import { useHeading } from '../../../../ui/screen/use-heading';
import { useCourse } from '../use-course';
import { useNamed } from './links';

/** All that a lecturer needs. Each way to teach is a `section` in `teach-ways`. */
export function Teach(): JSX.Element {
  const t = useWords();
  const { main, Lectures } = useCourse();
  useHeading(t('story.section.teach'));
  return (
    <main className="contents teach" data-testid="teach">
      <header>
        <ScreenTitle>{t('course.teach.title')}</ScreenTitle>
        <p>{t('course.teach.about')}</p>
      </header>
      <div className="teach-ways">
        <section className="teach-lectures">
          <h2>{t('course.teach.lectures')}</h2>
          <p>{t('course.teach.lectures.about')}</p>
          <Lectures />
        </section>
        <section>
          <h2>{t('class.title')}</h2>
          <p>{t(isOneFile() ? 'class.inFile' : 'class.about')}</p>
          {!isOneFile() && (
            <Button data-testid="open-class" onClick={() => followTo(main, { screen: 'class' })}>
              {t('class.open.desk')}
            </Button>
          )}
        </section>
        <section>
          <h2>{t('course.teach.homework')}</h2>
          <p>{t('course.teach.homework.about')}</p>
          <Button data-testid="open-homework" onClick={() => main.getState().navigate({ screen: 'homework' })}>
            {t('course.teach.homework.open')}
          </Button>
        </section>
        <section>
          <h2>{t('share.address')}</h2>
          <AddressField />
        </section>
      </div>
      <div>
        <h2>{t('course.teach.present')}</h2>
        <p>{t('course.teach.present.about')}</p>
      </div>
      <Talks />
    </main>
  );
}

/** The shipped lessons, by part. A click presents one. */
function Talks(): readonly JSX.Element[] {
  const t = useWords();
  const named = useNamed();
  const { lessons, main } = useCourse();
  const present = (id: string): void => {
    followTo(main, { screen: 'lesson', id, stop: 0 });
    presenting.begin(Date.now());
  };
  const shown = parts.filter((part) => lessons.some((lesson) => lesson.part === part));
  return shown.map((part) => (
    <section key={part}>
      <h3>{t(`course.part.${part}`)}</h3>
      {lessons
        .filter((lesson) => lesson.part === part)
        .map((lesson) => (
          <button
            key={lesson.id}
            type="button"
            className="contents-lesson"
            data-testid={`present-${lesson.id}`}
            onClick={() => present(lesson.id)}
          >
            <small>{named(lesson).number}</small> {named(lesson).title}
          </button>
        ))}
    </section>
  ));
}
