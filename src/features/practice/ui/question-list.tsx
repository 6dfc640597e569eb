import { Fragment, type JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { useLessonName } from '../../../ui/hooks/use-lesson-name';
import { chosenOf, type Learner } from '../model/next-round';
import { attemptsAt, type Level, levelAfter, levelOf, levels, markOf } from '../model/progress';
import { keyPointsIn, type Subject } from '../model/subjects';
import { LevelMark } from './level-mark';
import { practiseOne, watchAttempt } from './study-actions';
import { toggled } from './toggled';
import { useSpeech, useStudy, useStudyState } from './use-study';
import { useWhen } from './use-when';

/** One row for each part of the course, which unfolds to its questions. */
export function QuestionList({ learner }: { readonly learner: Learner }): JSX.Element | null {
  const t = useWords();
  const chosen = chosenOf(learner);
  if (chosen.length === 0) return null;
  return (
    <section className="study-parts">
      <h2>{t('study.home.byTopic')}</h2>
      {[...new Set(chosen.map(({ part }) => part))].map((part) => (
        <Part key={part} {...{ part, learner }} subjects={chosen.filter((each) => each.part === part)} />
      ))}
      <p className="study-legend" aria-hidden="true">
        {levels.map((level) => (
          <span key={level}>
            <LevelMark level={level} /> {t(`study.level.${level}`)}
          </span>
        ))}
      </p>
    </section>
  );
}

interface PartProps {
  readonly part: string;
  readonly subjects: readonly Subject[];
  readonly learner: Learner;
}

function Part({ part, subjects, learner }: PartProps): JSX.Element {
  const t = useWords();
  const { store } = useStudy();
  const lessonName = useLessonName();
  const unfolded = useStudyState((state) => state.unfolded);
  const isOpen = unfolded.includes(part);
  const isAll = learner.list === 'all';
  return (
    <details
      open={isOpen}
      data-testid={`study-part-${part}`}
      onToggle={({ currentTarget }) =>
        currentTarget.open !== isOpen && store.setState({ unfolded: toggled(unfolded, part) })
      }
    >
      <summary className="has-arrow">
        <span>{t(part ? `course.part.${part}` : 'course.others')}</span>
        <Tally all={subjects.map(({ id }) => levelOf(learner.progress, id))} isBar={isAll} />
      </summary>
      {subjects.map(({ id, source, lesson }, i) => (
        <Fragment key={id}>
          {isAll && lesson && lesson !== subjects[i - 1]?.lesson && <h3>{lessonName(lesson)}</h3>}
          <Row question={source} learner={learner} />
        </Fragment>
      ))}
    </details>
  );
}

/** One mark for each question of a part, or a bar with their shares. */
function Tally({ all, isBar }: { readonly all: readonly Level[]; readonly isBar: boolean }): JSX.Element {
  const t = useWords();
  const countOf = (level: Level): number => all.filter((each) => each === level).length;
  const label = t('study.home.tally', {
    all: all.length,
    explained: countOf('explained'),
    learning: countOf('learning'),
  });
  return (
    <span className={isBar ? 'study-bar' : 'study-tally'} role="img" aria-label={label} title={label}>
      {isBar
        ? levels.toReversed().map((level) => <i key={level} data-level={level} style={{ flexGrow: countOf(level) }} />)
        : // biome-ignore lint/suspicious/noArrayIndexKey: the marks have no state
          all.map((level, i) => <i key={i} className="study-level" data-level={level} />)}
    </span>
  );
}

const mostAttempts = 4;

function Row({ question, learner }: { readonly question: Subject['source']; readonly learner: Learner }): JSX.Element {
  const t = useWords();
  const study = useStudy();
  const when = useWhen();
  const { id, kind } = question;
  const { title } = keyPointsIn(question, useSpeech().language);
  const attempts = attemptsAt(learner.progress, id);
  const dueDay = learner.plan.dueDays.get(id);
  const read = (): void => study.main.getState().navigate({ screen: 'question', id });
  const leaving = (act: () => void) => (): void => {
    study.store.setState({ leftAt: id });
    act();
  };
  return (
    <div className="study-entry" data-mark={markOf(attempts)} data-testid={`question-${id}`}>
      <LevelMark level={levelOf(learner.progress, id)} />
      <button type="button" className="study-title" onClick={leaving(() => practiseOne(study, id))}>
        {title}
      </button>
      {(dueDay !== undefined || attempts.length > 0) && (
        <span className="study-attempts">
          {learner.plan.open.reviews.includes(id) ? (
            <b>{t('study.sheet.now')}</b>
          ) : (
            dueDay !== undefined && t('study.sheet.days', { when: when(dueDay) })
          )}
          {attempts.slice(-mostAttempts).map((attempt) => (
            <button
              key={attempt.at}
              type="button"
              aria-label={t('study.sheet.attempt', { isRight: attempt.isRight, kind })}
              title={t('study.sheet.attempt', { isRight: attempt.isRight, kind })}
              onClick={leaving(() => (kind === 'card' ? read() : watchAttempt(study, attempt, title)))}
            >
              <i className="study-level" data-level={levelAfter(attempts.slice(0, attempts.indexOf(attempt) + 1))} />
            </button>
          ))}
        </span>
      )}
      <button
        type="button"
        className="study-read"
        aria-label={t('study.sheet.readAbout', { title })}
        onClick={leaving(read)}
      >
        {t('study.sheet.read')}
      </button>
    </div>
  );
}
