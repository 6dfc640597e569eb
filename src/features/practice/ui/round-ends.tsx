import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { sections } from '../../../state/page/routes';
import { Button, Field, Input } from '../../../ui/controls';
import { ScreenTitle } from '../../../ui/screen/screen-title';
import { questionOf, scoreOf, signOf, triesIn } from '../model/round';
import { firstReview } from '../model/schedule';
import { sequelOf } from './next-round';
import type { RoundProps } from './round-view';
import { saveAnswers } from './save-data';
import { EvictionNote } from './storage-notes';
import { beginAs, beginPractice, handOver } from './study-actions';
import { changeRound, showList } from './study-store';
import { useStudy, useTitleOf } from './use-study';
import { useWhen } from './use-when';

/** Before an assignment. */
export function RoundStart({ name, round }: RoundProps): JSX.Element {
  const t = useWords();
  const { store } = useStudy();
  return (
    <form
      className="study-paper"
      onSubmit={(event) => {
        event.preventDefault();
        beginAs(store, name, round);
      }}
    >
      <ScreenTitle>{round.assignment?.title || t('study.assignment.untitled')}</ScreenTitle>
      <p className="study-lead">{t('study.assignment.about', { count: round.items.length })}</p>
      <Student name={name} round={round} />
      <div className="study-onward">
        <Button kind="primary" type="submit" data-testid="study-begin">
          {t('study.assignment.begin')}
        </Button>
      </div>
    </form>
  );
}

function Student({ name, round }: RoundProps): JSX.Element | null {
  const t = useWords();
  const { store } = useStudy();
  const { assignment } = round;
  return (
    assignment && (
      <Field label={t('study.assignment.student')}>
        <Input
          data-testid="study-student"
          value={assignment.student}
          onChange={({ target }) =>
            changeRound(store, name, { ...round, assignment: { ...assignment, student: target.value } })
          }
        />
      </Field>
    )
  );
}

/** The result of a round, and what to do next. */
export function RoundEnd({ name, round }: RoundProps): JSX.Element {
  const t = useWords();
  const shippedTitle = useTitleOf();
  const study = useStudy();
  const { assignment } = round;
  const titleOf = (id: string): string => shippedTitle(id) ?? t('study.teacher.goal');
  const tries = triesIn(round);
  // An assignment counts every task.
  const scored = tries.filter((each) => assignment !== null || each.some(({ isLookedUp }) => !isLookedUp));
  const right = tries.filter((each) => each.at(-1)?.result?.isRight);
  const unsaid = right.filter((each) => each.map(scoreOf).at(-1) === 'unsaid');
  // The title of an assignment is what the teacher grades.
  const title = unsaid.length > 0 && !assignment ? 'study.sheet.title' : 'study.end.title';
  const { next, isBeyond } = sequelOf(study);
  const [suggested] = next;
  const when = useWhen();
  const due = firstReview(study.store.getState().progress, round.items.map(questionOf), study.now());
  return (
    <div className="study-paper">
      <ScreenTitle data-testid="study-claim">
        {t(scored.length === 0 ? 'study.end.onlyRead' : title, {
          explained: right.length - unsaid.length,
          right: right.length,
          all: scored.length,
          second: right.filter((each) => each.some((item) => scoreOf(item) === 'wrong')).length,
        })}
      </ScreenTitle>
      <p className="study-lead">
        {unsaid.length > 0 && t('study.end.predicted', { count: unsaid.length })}{' '}
        {!assignment && due !== null && t('study.end.again', { when: when(due) })}{' '}
        {assignment
          ? t('study.assignment.send')
          : suggested
            ? t(isBeyond ? 'study.end.beyond' : 'study.end.next', { title: titleOf(suggested) })
            : t('study.sheet.nothingDue')}
      </p>
      {!assignment && due !== null && <EvictionNote />}
      <ul className="study-results">
        {tries.map((each) => (
          <li key={each[0]?.id}>
            {each.map((item) => (
              <span
                key={item.id}
                data-score={scoreOf(item)}
                role="img"
                aria-label={t(`study.end.${item.isLookedUp ? 'read' : (scoreOf(item) ?? 'wrong')}`)}
              >
                {signOf(item)}
              </span>
            ))}
            <div>
              {titleOf(questionOf(each[0] ?? { id: '' }))}{' '}
              {unsaid.includes(each) && (
                <small className="study-kind" aria-hidden="true">
                  {t('study.end.unsaid')}
                </small>
              )}
            </div>
          </li>
        ))}
      </ul>
      <Student name={name} round={round} />
      <div className="study-onward">
        <Button data-testid="study-sheet" onClick={() => showList(study.store)}>
          {t(assignment ? 'study.assignment.practise' : 'study.end.sheet')}
        </Button>
        {!assignment && (
          <Button onClick={() => study.main.getState().navigate(sections.course)}>{t('study.end.course')}</Button>
        )}
        {assignment && <Button onClick={() => handOver(study, name, round)}>{t('study.assignment.another')}</Button>}
        {assignment ? (
          <Button kind="primary" data-testid="study-save-answers" onClick={() => saveAnswers(round)}>
            {t('study.assignment.save')}
          </Button>
        ) : (
          suggested && (
            <Button kind="primary" onClick={() => beginPractice(study, next)}>
              {t('study.end.more', { count: next.length })}
            </Button>
          )
        )}
      </div>
    </div>
  );
}
