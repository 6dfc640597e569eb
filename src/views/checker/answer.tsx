import { type JSX, type PropsWithChildren, type ReactNode, useMemo, useState } from 'react';
import type { Finding, Question } from '../../checker/check';
import type { Progress } from '../../checker/search';
import { useWords } from '../../i18n/use-words';
import {
  checkedSentences,
  doubtSentences,
  meaningSentences,
  uncheckedSentences,
  verdictSentences,
} from '../../player/check-words';
import { type Turn, turnsOf } from './found-run';
import type { Checker } from './job';
import type { Planned } from './plan';
import { usePlay } from './use-play';
import { useSearch } from './use-search';
import { dangerText, foundName, invariantText, toPlay } from './words';

interface AnswerProps {
  readonly plan: Planned;
  readonly checker: Checker;
}

/** The answer, or how far the search has come. A search that will hardly end waits for a click. The children follow a doubt. */
export function Answer({ plan, checker, children }: PropsWithChildren<AnswerProps>): JSX.Element {
  const t = useWords();
  const { question, isLarge, setup } = plan;
  const [choice, choose] = useState<{ readonly question: Question | null; readonly isOn: boolean } | null>(null);
  const isChosen = choice?.question === question;
  const isOn = isChosen ? choice.isOn : !isLarge;
  const { progress, finding, failure } = useSearch(checker.start, question, isOn);
  const toggle = (id: string): JSX.Element => (
    <footer>
      <button
        type="button"
        className={isOn ? 'checker-link' : 'checker-primary'}
        onClick={() => choose({ question, isOn: !isOn })}
      >
        {t(`check.${id}`)}
      </button>
    </footer>
  );
  const shown = (): readonly [state: string, headline: string, rest: ReactNode] => {
    if (question === null) return ['impossible', t('check.impossible'), null];
    if (failure !== null) return ['failure', t('check.failure'), <p key="why">{failure || t('check.failure.load')}</p>];
    if (finding?.type === 'found') {
      const name = foundName(plan, finding.what, t);
      const headline = t(question.goal === null ? 'check.broken' : 'check.yes', {
        name,
        isRule: plan.isRule,
        off: setup?.rulesOff.length ?? 0,
      });
      return ['found', headline, <Found key="found" {...{ plan, checker, finding }} />];
    }
    if (finding !== null)
      return [
        finding.type,
        t(verdictSentences(finding, plan.isRule)[0]),
        <Unchecked key="rest" {...{ plan, finding, children }} />,
      ];
    const about = (text: ReactNode, button: string): JSX.Element => (
      <>
        <p>{text}</p>
        {toggle(button)}
      </>
    );
    if (isOn)
      return ['running', t('check.running'), about(<SoFar progress={progress} goal={question.goal} />, 'cancel')];
    if (isChosen)
      return ['cancelled', t('check.cancelled'), about(<SoFar progress={progress} goal={question.goal} />, 'again')];
    return ['large', t('check.large', { count: setup?.processes.length ?? 0 }), about(t('check.large.why'), 'anyway')];
  };
  const [state, headline, rest] = shown();
  return (
    <section className="checker-answer" data-state={state} data-goal={question?.goal} data-testid="check-answer">
      <h2 aria-live="polite">{headline}</h2>
      {rest}
    </section>
  );
}

function SoFar({ progress, goal }: { readonly progress: Progress | null; readonly goal: string | null }): ReactNode {
  const t = useWords();
  if (progress === null) return null;
  const { depth, standsFor: count, walks, stoppedBy } = progress;
  const seen = t('check.soFar', { depth, count, isGoal: goal !== null });
  return stoppedBy === null ? seen : `${seen} ${t('check.walking', { walks })}`;
}

function Unchecked({
  plan,
  finding,
  children,
}: PropsWithChildren<{ readonly plan: Planned; readonly finding: Finding }>): JSX.Element {
  const t = useWords();
  const [, ...why] = verdictSentences(finding);
  const goal = plan.question?.goal ?? null;
  // The usual argument needs all rules.
  const hasArgument =
    plan.setup?.rulesOff.length === 0 && plan.model.goals.some((each) => each.id === goal && each.hasArgument);
  const checked = checkedSentences(plan, goal, t);
  return (
    <>
      {finding.type === 'never' && hasArgument && <p>{t(`check.holds.${goal}`)}</p>}
      {doubtSentences(plan.setup?.rulesOff ?? [], plan.isRule).map((each) => (
        <p key={each.id}>
          {t(each)} {children}
        </p>
      ))}
      <p className="checker-checked">{[...why, ...checked].map((sentence) => t(sentence)).join(' ')}</p>
      <h3>{t('check.unchecked')}</h3>
      <ul className="checker-small">
        {uncheckedSentences(plan, goal, finding.exceeded, t).map((sentence) => (
          <li key={sentence.id}>{t(sentence)}</li>
        ))}
      </ul>
    </>
  );
}

/** A longer list is easier to watch than to read. */
const mostActs = 8;

function Found({
  plan,
  checker,
  finding,
}: AnswerProps & { readonly finding: Finding & { readonly type: 'found' } }): JSX.Element {
  const t = useWords();
  const play = usePlay(checker);
  const { entry, question } = plan;
  const { run, what } = finding;
  const { turns: acts = [], alarm } =
    useMemo(() => (run === null ? null : turnsOf({ entry, run })), [entry, run]) ?? {};
  // A reason that only names the rule is in the heading already.
  const why = alarm?.because && !/\boff\b|ruleOff|broken/.test(alarm.because.id) ? t(alarm.because) : '';
  const shown = acts.length > mostActs ? acts.slice(0, mostActs - 1) : acts;
  const danger = run === null ? '' : dangerText({ entry, run }, t);
  const count = run?.setup.rulesOff.length ?? 0;
  return (
    <>
      <p>
        {question?.goal === null && t('check.promise', { text: t(invariantText(entry, what)) })}{' '}
        {danger !== '' && t('check.danger', { danger })}
      </p>
      {meaningSentences(question?.goal ?? null, plan.setup?.rulesOff ?? []).map((meaning) => (
        <p key={meaning.id}>{t(meaning)}</p>
      ))}
      <h3>
        {t(verdictSentences(finding)[0])} {plan.hasOpening && t('check.afterOpening')}
      </h3>
      {run === null ? <p>{t('check.notPlayable')}</p> : run.acts.length === 0 && <p>{t('check.noActs')}</p>}
      <ol className="checker-acts">
        {shown.map((turn, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: two acts can be equal
          <TurnItem key={i} {...turn} />
        ))}
        {shown !== acts && <li>{t('check.moreActs', { count: acts.length - shown.length })}</li>}
        {alarm && (
          <li>
            <strong>{t(alarm.says)}</strong> <small>{why}</small>
          </li>
        )}
      </ol>
      {run !== null && (
        <footer>
          {count > 0 && (
            <button type="button" className="checker-link" onClick={() => play(...toPlay(plan, what, run, t), 'alone')}>
              {t('check.playAlone')}
            </button>
          )}
          <button
            type="button"
            className="checker-primary"
            data-testid="play-found"
            onClick={() => play(...toPlay(plan, what, run, t))}
          >
            {t('check.play', { count })}
          </button>
        </footer>
      )}
    </>
  );
}

function TurnItem({ act, results }: Turn): JSX.Element {
  const t = useWords();
  const news = results
    .map((each) => t(each))
    .join(' ')
    .replaceAll('。 ', '。');
  if (act === null) return <li>{news}</li>;
  // A request ends with its command, and not with a full stop.
  const done = t(act).replace(/\w$/, `$&${t('check.stop')}`);
  return (
    <li>
      {done} {news !== '' && <small>{t('check.then', { news })}</small>}
    </li>
  );
}
