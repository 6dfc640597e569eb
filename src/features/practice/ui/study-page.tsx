import { type JSX, type ReactNode, Suspense, useLayoutEffect, useMemo } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { factsOf } from '../../../state/page/routes';
import { usePage } from '../../../state/page/use-page';
import { Chevron } from '../../../ui/caption/chevron';
import { StoryHead } from '../../../ui/caption/story-head';
import { useKeys } from '../../../ui/keys/use-keys';
import { useMeasures } from '../../../ui/layout/measures';
import { WaitingTitle } from '../../../ui/screen/waiting-screen';
import { MeasuresContext } from '../../../ui/use-story';
import styles from './sheets.css?url';
import { UnsavedBar } from './storage-notes';
import { askAboutRun } from './study-actions';
import { type StudyNotice, show, showList } from './study-store';
import { type Study, StudyContext, useStudy, useStudyState } from './use-study';
import './study.css';
import './exercise.css';

/** The frame around a screen of the study mode. */
export function StudyPage({ study, children }: { readonly study: Study; readonly children: ReactNode }): JSX.Element {
  const plain = useMeasures(false);
  const measures = useMemo(() => ({ ...plain, isNumbered: true }), [plain]);
  const section = usePage(({ where }) => factsOf(where.route).section);
  useLayoutEffect(() => {
    window.scrollTo(0, 0);
    return () => void window.scrollTo(0, 0);
  }, []);
  useKeys('screen', ({ key: pressed, target, repeat }) => {
    // After an answer, the headline has the focus.
    if (pressed !== 'Enter' || repeat || !(target instanceof Element && target.matches('body, h1'))) return false;
    document.querySelector<HTMLElement>('.study-band .study-onward .study-main, .study-card .study-main')?.click();
    return true;
  });
  return (
    <StudyContext value={study}>
      <MeasuresContext value={measures}>
        <link rel="stylesheet" href={styles} precedence="study" />
        <UnsavedBar store={study.store} />
        <div className="story study" data-kind={measures.kind} data-testid="study">
          <StoryHead section={section} />
          {section === 'practise' && <Tabs />}
          <main>
            <Suspense fallback={<WaitingTitle />}>{children}</Suspense>
          </main>
          <Notice />
        </div>
      </MeasuresContext>
    </StudyContext>
  );
}

const tabs = ['first', 'all'] as const;

/** The lists of questions. An exercise hides them, and a phone then shows the way back to the list instead. */
function Tabs(): JSX.Element {
  const t = useWords();
  const study = useStudy();
  const { main, store } = study;
  const present = usePage(({ where: { route } }) => (route.screen === 'questions' ? route.list : null));
  return (
    <nav className="study-tabs" aria-label={t('story.section.practise')}>
      {tabs.map((type) => (
        <button
          key={type}
          type="button"
          data-testid={`study-tab-${type}`}
          aria-current={type === present ? 'page' : undefined}
          onClick={() => show(store, { type })}
        >
          {t(`study.tab.${type}`)}
        </button>
      ))}
      <button
        type="button"
        onClick={() => main.getState().navigate({ screen: 'revise', filter: 'frequent', lesson: null })}
      >
        {t('course.revise.title')} <Chevron />
      </button>
      <button
        type="button"
        className="study-live"
        data-testid="study-live"
        onClick={() => askAboutRun(study) && main.getState().navigate({ screen: 'quiz' })}
      >
        {t('study.live.ask')} <Chevron />
      </button>
      <button type="button" className="study-back" aria-label={t('study.end.sheet')} onClick={() => showList(store)}>
        ✕
      </button>
    </nav>
  );
}

function Notice(): JSX.Element | null {
  const t = useWords();
  const { store } = useStudy();
  const notice = useStudyState((state) => state.notice);
  const textOf = (said: StudyNotice): string =>
    said.file ? t('study.inFile', { file: said.file, problem: t(said) }) : t(said);
  return (
    notice && (
      <div className="study-notice" role={notice.isError ? 'alert' : 'status'} data-testid="study-notice">
        {notice.earlier && `${textOf(notice.earlier)} `}
        {textOf(notice)}
        <button type="button" aria-label={t('app.close')} onClick={() => store.setState({ notice: null })}>
          ✕
        </button>
      </div>
    )
  );
}
