import { type JSX, useEffect, useRef } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { frequentOf } from '../../../engine/lessons/contents';
import { textsOf } from '../../../engine/questions/question';
import { usePage } from '../../../state/page/use-page';
import { Chevron } from '../../../ui/story/talk/chevron';
import { type PlannedDay, planOf } from '../model/plan';
import { beginPractice, inStudyOrder } from './study-actions';
import { useSay, useStudy, useStudyState } from './use-study';

/** The date of an interview, and the plan up to it. */
export function Interview(): JSX.Element {
  const t = useWords();
  const study = useStudy();
  const progress = useStudyState((state) => state.progress);
  const { interviewAt } = progress;
  const field = useRef<HTMLInputElement>(null);
  // Another tab or a file can change the date. While the user types, the field has dates that are not complete.
  useEffect(() => {
    if (field.current !== null && field.current !== document.activeElement)
      field.current.valueAsNumber = interviewAt ?? Number.NaN;
  }, [interviewAt]);
  const setInterview = (at: number): void =>
    study.store.setState({ progress: { ...progress, interviewAt: at >= 0 && at < 1e13 ? at : null } });
  const { questions, lessons } = study;
  const now = new Date(study.now());
  const plan = planOf(
    progress,
    inStudyOrder({ questions: frequentOf(questions, lessons), lessons }).map(({ id }) => id),
    { offset: -60_000 * now.getTimezoneOffset(), today: now.setHours(0, 0, 0, 0) },
  );
  return (
    <div className="study-interview">
      <label>
        {t('study.sheet.interview')}{' '}
        <input
          type="date"
          className="field"
          ref={field}
          onChange={({ target }) => setInterview(target.valueAsNumber)}
        />
      </label>
      {plan.length > 0 && <Plan plan={plan} />}
    </div>
  );
}

function Plan({ plan }: { readonly plan: readonly PlannedDay[] }): JSX.Element {
  const t = useWords();
  const say = useSay();
  const study = useStudy();
  const language = usePage((page) => page.language);
  const { attempts } = useStudyState((state) => state.progress);
  const isDone = (id: string): boolean => attempts.some(({ question, isRight }) => question === id && isRight);
  const open = plan[0]?.questions.filter((id) => !isDone(id)) ?? [];
  const dateOf = (days: number): string => {
    const date = new Date(study.now());
    date.setDate(date.getDate() + days);
    return date.toLocaleDateString(language, { weekday: 'short', month: 'short', day: 'numeric' });
  };
  const titleOf = (id: string): string => {
    const question = study.questions.find((each) => each.id === id);
    return `${isDone(id) ? '✓ ' : ''}${say((question && textsOf(question, 'title')) ?? [])}`;
  };
  return (
    <>
      {open.length === 0 ? (
        <span>{t('study.plan.done')}</span>
      ) : (
        <button
          type="button"
          className="study-link"
          data-testid="study-today"
          onClick={() => beginPractice(study, open)}
        >
          {t('study.plan.today', { count: open.length })} <Chevron />
        </button>
      )}
      <details data-testid="study-plan">
        <summary>
          {t('study.plan.about', { count: plan.flatMap(({ questions }) => questions).length, days: plan.length })}
        </summary>
        <dl>
          {plan.map(({ day, questions }) => (
            <div key={day}>
              <dt>{dateOf(day)}</dt>
              {questions.map((id) => (
                <dd key={id}>{titleOf(id)}</dd>
              ))}
            </div>
          ))}
        </dl>
      </details>
    </>
  );
}
