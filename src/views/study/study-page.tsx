import { type JSX, Suspense, useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import { useWords } from '../../i18n/use-words';
import type { DialogOptions, PageStore, StudyWish } from '../../page/contract';
import { currentState } from '../../page/current-run';
import { openCourse } from '../../page/open-link';
import { usePage } from '../../page/use-page';
import { assignmentInLink } from '../../study/assignment-link';
import { useKeys } from '../keys/use-keys';
import { useMeasures } from '../story/measures';
import { Chevron } from '../story/talk/chevron';
import { StoryHead } from '../story/talk/story-head';
import { MeasuresContext } from '../story/use-story';
import { ClassReport } from './class-report';
import { openAssignment, openData } from './files';
import { HomeworkReport } from './homework-report';
import { HomeworkView } from './homework-view';
import { QuestionSheet } from './question-sheet';
import { LiveView, RoundView } from './round-view';
import styles from './sheets.css?url';
import { UnsavedBar } from './storage-notes';
import { askAboutRun, practiseLesson, practiseOne } from './study-actions';
import { type Screen, show, showList, shownClass } from './study-store';
import { Teacher } from './teacher';
import { type Study, StudyContext, useStudy, useStudyState } from './use-study';
import './study.css';
import './exercise.css';

/** The study mode. It takes the place of the page, whose run waits. */
export function StudyPage({ study }: { readonly study: Study }): JSX.Element {
  const plain = useMeasures(false);
  const measures = useMemo(() => ({ ...plain, isNumbered: true }), [plain]);
  const wish = usePage(({ where }) => where.dialog?.wish ?? null);
  const { main, store } = study;
  const isTeaching = useStore(store, ({ screen, live }) => live === null && isTeachers(screen));
  useEffect(() => {
    currentState(main).pause();
    return () => {
      // Not when React only tries the effect out.
      if (main.getState().where.dialog?.id === 'study') return;
      store.setState({ notice: null, live: null });
      window.scrollTo(0, 0);
    };
  }, [main, store]);
  useEffect(() => {
    if (wish === null) return;
    amendStudy(main, { wish: undefined });
    grant(study, wish);
  }, [wish, study, main]);
  return (
    <StudyContext value={study}>
      <MeasuresContext value={measures}>
        <link rel="stylesheet" href={styles} precedence="study" />
        <UnsavedBar store={store} />
        <div className="story study" data-kind={measures.kind} data-testid="study">
          <StoryHead section={isTeaching ? 'teach' : 'practise'} />
          {!isTeaching && <Tabs />}
          <main>
            <Suspense>{wish === null && <Shown />}</Suspense>
          </main>
          <Notice />
        </div>
      </MeasuresContext>
    </StudyContext>
  );
}

function grant(study: Study, wish: StudyWish): void {
  const { main, store } = study;
  const { screen } = store.getState();
  switch (wish.type) {
    case 'file':
      return void openData(study, [wish.file]);
    case 'list':
      return screen.type === 'first' || screen.type === 'all' ? store.setState({ live: null }) : showList(store);
    case 'practise':
      return isTeachers(screen) ? showList(store) : undefined;
    case 'teach':
      return show(store, { type: 'teacher' });
    case 'round':
      return practiseLesson(study, wish.lesson);
    case 'question':
      return practiseOne(study, wish.id);
    case 'live':
      if (askAboutRun(study)) return;
      currentState(main).tell({ kind: 'info', id: 'study.live.nothing', values: {} });
      return main.getState().openDialog(null);
    case 'link':
      return void assignmentInLink(wish.link).then((read) =>
        read.ok ? openAssignment(study, read.value) : store.setState({ notice: { ...read.problem, isError: true } }),
      );
  }
}

function Shown(): JSX.Element {
  const { main } = useStudy();
  const { screen, rounds, live, classes } = useStudyState((state) => state);
  const key = 'key' in screen ? screen.key : '';
  const round = rounds[key];
  const isTeaching = live === null && isTeachers(screen);
  const name = shownClass({ screen, classes }) ?? '';
  const graded = classes[name];
  // biome-ignore lint/correctness/useExhaustiveDependencies: each screen and each prompt begins at the top
  useEffect(() => void window.scrollTo(0, 0), [screen, round?.position, round?.items[round.position]?.given]);
  useEffect(
    () => amendStudy(main, { isInside: key !== '' && live === null, isTeaching }),
    [main, key, live, isTeaching],
  );
  useKeys('screen', ({ key: pressed, target, repeat }) => {
    // After an answer, the headline has the focus.
    if (pressed !== 'Enter' || repeat || !(target instanceof Element && target.matches('body, h1'))) return false;
    document.querySelector<HTMLElement>('.study-band .study-onward .study-main')?.click();
    return true;
  });
  if (live !== null) return <LiveView key={live.asked.length} {...live} />;
  if (round?.assignment?.homework) return <HomeworkView name={key} round={round} />;
  if (screen.type === 'round' && round) return <RoundView name={key} round={round} />;
  if (graded?.homework) return <HomeworkReport key={name} name={name} graded={graded} />;
  if (graded) return <ClassReport name={name} graded={graded} />;
  if (isTeaching) return <Teacher />;
  return <QuestionSheet key={screen.type} isAll={screen.type === 'all'} />;
}

function amendStudy(page: PageStore, changes: Pick<DialogOptions, 'wish' | 'isInside' | 'isTeaching'>): void {
  const { where, go } = page.getState();
  if (where.dialog?.id === 'study') go({ dialog: { ...where.dialog, ...changes } });
}

const isTeachers = ({ type }: Screen): boolean => type === 'teacher' || type === 'grades';
const tabs = ['first', 'all'] as const;

/** The lists of questions. An exercise hides them, and a phone then shows the way back to the list instead. */
function Tabs(): JSX.Element {
  const t = useWords();
  const study = useStudy();
  const { main, store } = study;
  const present = useStudyState(({ screen }) => screen.type);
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
      <button type="button" onClick={() => openCourse(main, { view: 'revise', filter: 'frequent', lesson: null })}>
        {t('course.revise.title')} <Chevron />
      </button>
      <button type="button" className="study-live" data-testid="study-live" onClick={() => askAboutRun(study)}>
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
  return (
    notice && (
      <div className="study-notice" role={notice.isError ? 'alert' : 'status'} data-testid="study-notice">
        {notice.file ? t('study.inFile', { file: notice.file, problem: t(notice) }) : t(notice)}
        <button type="button" aria-label={t('app.close')} onClick={() => store.setState({ notice: null })}>
          ✕
        </button>
      </div>
    )
  );
}
