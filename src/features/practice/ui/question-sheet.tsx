import { type JSX, useEffect } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { Button, Tabs } from '../../../ui/controls';
import { useLessonName } from '../../../ui/hooks/use-lesson-name';
import { ScreenTitle } from '../../../ui/screen/screen-title';
import { day } from '../model/progress';
import { questionOf } from '../model/round';
import { nextDue, type Standing, standingOf } from '../model/schedule';
import { keyPointsIn, type Subject } from '../model/subjects';
import { Interview } from './interview';
import { allDue, chosenOf, nextRound } from './next-round';
import { OpenFiles } from './open-files';
import { saveData } from './save-data';
import { saveDeck } from './save-deck';
import { EvictionNote, UnreadableNote } from './storage-notes';
import { beginPractice, continuePractice, practiseOne, roundToContinue, watchAttempt } from './study-actions';
import { show } from './study-store';
import { useSpeech, useStudy, useStudyState } from './use-study';
import { useWhen } from './use-when';

/** A prediction and its explanation take about this long. */
const minutesEach = 2;

/** The questions in the words of interviewers, and how well the user knows each of them. */
export function QuestionSheet({ isAll }: { readonly isAll: boolean }): JSX.Element {
  const t = useWords();
  const study = useStudy();
  const progress = useStudyState((state) => state.progress);
  const open = useStudyState(() => roundToContinue(study));
  const topic = useStudyState((state) => state.topic);
  const questions = chosenOf({ list: isAll ? 'all' : 'first', topic }, study);
  const topicName = useTopicName();
  const lessonName = useLessonName();
  const standings = questions.map(({ id }) => standingOf(progress, id));
  const due = allDue(study);
  const when = useWhen();
  const next = nextDue(
    progress,
    questions.map(({ id }) => id),
    study.now(),
  );
  const isNew = due.length === 0 && standings.every(({ mark }) => mark === 'unseen');
  const round = nextRound(study, questions);
  const isOpen =
    open !== undefined && open.position < open.items.length && open.items.some(({ result }) => result !== null);
  const last = open?.items[Math.min(open.position, open.items.length - 1)];
  // biome-ignore lint/correctness/useExhaustiveDependencies: only when the user returns to the long list
  useEffect(() => {
    // After the page has scrolled to its top.
    if (isAll && last && study.store.getState().hasReturned)
      queueMicrotask(() =>
        document.querySelector(`[data-testid="question-${questionOf(last)}"]`)?.scrollIntoView({ block: 'center' }),
      );
  }, []);
  const begin = (): void => (isOpen ? continuePractice(study) : beginPractice(study, round));
  const count = standings.filter(({ mark }) => mark === 'predicted').length;
  const explained = standings.filter(({ mark }) => mark === 'explained').length;
  return (
    <div className="study-paper">
      <ScreenTitle data-testid="study-claim">
        {isNew ? t('study.sheet.new') : t('study.sheet.title', { explained, all: questions.length })}
      </ScreenTitle>
      <p className="study-lead">
        {t(`study.sheet.${isNew ? 'how' : explained === 0 && count > 0 ? 'untold' : 'due'}`, {
          due: due.length,
          count,
          when: next === null ? 'never' : when(next),
        })}
      </p>
      {(isOpen || round.length > 0) && (
        <div className="study-onward is-top">
          <Button kind="primary" data-testid="study-begin" onClick={begin}>
            {isOpen
              ? t('study.continue')
              : t('study.sheet.begin', {
                  count: round.length,
                  minutes: minutesEach * round.length,
                  topic: (isAll && topicName) || 'all',
                })}
          </Button>
        </div>
      )}
      {due.length > 0 && (
        <Button data-testid="study-due" onClick={() => beginPractice(study, due)}>
          {t('study.sheet.review', { count: due.length })}
        </Button>
      )}
      <Interview />
      <EvictionNote />
      <UnreadableNote />
      <Assignments />
      {isAll && <Topics />}
      <div className="study-sheet" data-new={isNew || undefined}>
        {questions.map(({ id, source, lesson }, i) => (
          <Row key={id} question={source} standing={standingOf(progress, id)}>
            {lesson !== questions[i - 1]?.lesson && lessonName(lesson)}
          </Row>
        ))}
      </div>
      <Tools />
    </div>
  );
}

/** The name of the chosen part or lesson. Null if the list has all questions. */
function useTopicName(): string | null {
  const t = useWords();
  const lessonName = useLessonName();
  const { lessons } = useStudy();
  const topic = useStudyState((state) => state.topic);
  const lesson = lessons.find(({ id }) => id === topic);
  return lesson ? lessonName(lesson) : lessons.some(({ part }) => part === topic) ? t(`course.part.${topic}`) : null;
}

/** The list is long, and most people need only a few parts of the course. A round stays in the chosen one. */
function Topics(): JSX.Element {
  const t = useWords();
  const { store, lessons } = useStudy();
  const chosen = useStudyState((state) => state.topic);
  const chosenName = useTopicName();
  const topics = lessons.flatMap(({ id, part }) => [part ?? [], id === chosen ? id : []].flat());
  return (
    <Tabs
      className="study-topics"
      label={t('study.sheet.topics')}
      value={chosen ?? ''}
      values={['', ...new Set(topics)]}
      say={(topic) =>
        topic === chosen ? chosenName : t(topic === '' ? 'study.sheet.allTopics' : `course.part.${topic}`)
      }
      choose={(topic) => store.setState({ topic: topic || null })}
    />
  );
}

/** The bar of a question is as long as the logarithm of its days, up to two months. Its label needs the other half. */
const lengthOf = (days: number): string => `${Math.min(50, (50 * Math.log1p(days)) / Math.log1p(60))}%`;

interface RowProps {
  readonly question: Subject['source'];
  readonly standing: Standing;
  /** The lesson, before its first question. */
  readonly children: string | false;
}

const mostMarks = 4;

function Row({ question, standing: { attempts, mark, dueAt }, children }: RowProps): JSX.Element {
  const t = useWords();
  const study = useStudy();
  const { title } = keyPointsIn(question, useSpeech().language);
  const read = (): void => study.main.getState().navigate({ screen: 'question', id: question.id });
  const when = useWhen();
  const days = dueAt === null ? null : (dueAt - study.now()) / day;
  return (
    <div
      className="study-entry"
      data-mark={mark}
      data-first={children ? true : undefined}
      data-testid={`question-${question.id}`}
    >
      <strong className="study-topic">{children}</strong>
      <button type="button" className="study-title" onClick={() => practiseOne(study, question.id)}>
        {title} <KindTag kind={question.kind} />
      </button>
      <span className="study-due">
        {days === null ? null : days <= 0 ? (
          <b>{t('study.sheet.now')}</b>
        ) : (
          <>
            <i style={{ width: lengthOf(days) }} />
            {t('study.sheet.days', { when: when(dueAt ?? 0) })}
          </>
        )}
      </span>
      <span className="study-mark">{t(`study.mark.${mark}`)}</span>
      <span className="study-attempts">
        {attempts.slice(-mostMarks).map((attempt) => (
          <button
            key={attempt.at}
            type="button"
            data-right={attempt.isRight}
            aria-label={t('study.sheet.attempt', { isRight: attempt.isRight, kind: question.kind })}
            title={t('study.sheet.attempt', { isRight: attempt.isRight, kind: question.kind })}
            onClick={() => (question.kind === 'card' ? read() : watchAttempt(study, attempt, title))}
          >
            {attempt.isRight ? '✓' : '✗'}
          </button>
        ))}
      </span>
      <button type="button" className="study-read" aria-label={t('study.sheet.readAbout', { title })} onClick={read}>
        {t('study.sheet.read')}
      </button>
    </div>
  );
}

/** The assignments that this device has opened. */
function Assignments(): JSX.Element {
  const t = useWords();
  const { store } = useStudy();
  const rounds = useStudyState((state) => state.rounds);
  return (
    <>
      {Object.entries(rounds).flatMap(([key, { assignment, items }]) =>
        assignment === null ? (
          []
        ) : (
          <button key={key} type="button" className="text-link" onClick={() => show(store, { type: 'round', key })}>
            {t('study.assignment.state', {
              title: [assignment.title || t('study.assignment.untitled'), assignment.student]
                .filter(Boolean)
                .join(' · '),
              done: items.filter(({ result, given }) => (assignment.homework ? given.length > 0 : result)).length,
              all: items.length,
            })}
          </button>
        ),
      )}
    </>
  );
}

function Tools(): JSX.Element {
  const study = useStudy();
  const { language } = useSpeech();
  const t = useWords();
  const progress = useStudyState((state) => state.progress);
  return (
    <footer className="study-tools">
      <Button data-testid="study-save" onClick={() => saveData('progress', progress)}>
        {t('study.sheet.save')}
      </Button>
      <OpenFiles label={t('study.sheet.open')} />
      <Button data-testid="study-anki" onClick={() => saveDeck(study, language)}>
        {t('study.sheet.anki')}
      </Button>
    </footer>
  );
}

/** Marks the questions that are not a plain prediction. */
export function KindTag({ kind }: Pick<Subject['source'], 'kind'>): JSX.Element | null {
  const t = useWords();
  return kind === 'server' || kind === 'goal' || kind === 'card' ? (
    <small className="study-kind">{t(`study.kind.${kind}`)}</small>
  ) : null;
}
