import { type JSX, type PropsWithChildren, type ReactNode, useMemo, useState } from 'react';
import type { Finding, Question } from '../../../engine/checker/check';
import { growthForSlowWrites } from '../../../engine/checker/disk-search';
import type { Progress } from '../../../engine/checker/search';
import type { Bounds } from '../../../engine/contract/model';
import {
  askSentence,
  checkedSentences,
  doubtSentences,
  faultPhrase,
  faultsOf,
  idleSentences,
  meaningSentences,
  orderSentence,
  uncheckedSentences,
  verdictSentences,
} from '../../../engine/findings/check-words';
import { patience } from '../../../engine/findings/job';
import { type Planned, planned } from '../../../engine/findings/plan';
import type { Replay } from '../../../engine/findings/replay';
import { flawText, harmText, linesOf, replayIn, withCruxMarked } from '../../../engine/findings/row-words';
import { blamesRule, toPlay } from '../../../engine/findings/to-play';
import {
  argumentText,
  cardsText,
  dangerText,
  foundName,
  invariantText,
  ownCheckText,
  ruleOffText,
  signsText,
} from '../../../engine/findings/words';
import type { Row } from '../../../engine/findings/written-run';
import { useWords } from '../../../engine/i18n/use-words';
import { failedCall, failureSentence } from '../../../engine/kernel/code';
import { Action, Link } from './actions';
import { BatchNote } from './batch-note';
import type { Checker } from './checker-ports';
import { RunList } from './run-list';
import { knownFinding, useSearch } from './use-search';
import { WaysToPlay } from './ways-to-play';

interface AnswerProps {
  readonly plan: Planned;
  readonly checker: Checker;
}

/** Most counterexamples are found with fewer. */
const manyStates = 20_000;

/** A protocol that avoids the first risk may have the second. */
const otherHalves: Readonly<Record<string, string>> = { blocked: 'two-outcomes', 'two-leaders-one-epoch': 'two-lead' };

interface Asking {
  /** Asks another question about the same cluster. */
  ask(goal: string): void;
  /** Asks the same question within other bounds. */
  bound(changes: Partial<Bounds>): void;
}

/** The answer, or how far the search has come. A search that will hardly end waits for a click. The children follow a doubt. */
export function Answer({ plan, checker, ask, bound, children }: PropsWithChildren<AnswerProps & Asking>): JSX.Element {
  const t = useWords();
  const { question, isLarge, setup } = plan;
  const [choice, choose] = useState<{ readonly question: Question | null; readonly isOn: boolean } | null>(null);
  const isChosen = choice?.question === question;
  const isOn = isChosen ? choice.isOn : !isLarge;
  const { progress, finding, failure } = useSearch(checker.start, question, isOn);
  const replay = useMemo(() => replayIn(plan, finding), [plan, finding]);
  const rows = useMemo(() => linesOf(plan, replay, t), [plan, replay, t]);
  const toggle = (id: string): JSX.Element => (
    <footer>
      <Action id={`check.${id}`} act={() => choose({ question, isOn: !isOn })} isMain={!isOn} />
    </footer>
  );
  const shown = (): readonly [state: string, headline: string, rest: ReactNode] => {
    if (question === null) return ['impossible', t('check.impossible'), null];
    if (failure !== null) return ['failure', t('check.failure'), <p key="why">{failure || t('check.failure.load')}</p>];
    if (finding?.type === 'found') {
      const name = harmText(plan, finding.what, rows, t, replay?.trace);
      const headline = t('check.yes', { name, isRule: plan.isRule, off: setup?.rulesOff.length ?? 0 });
      return ['found', headline, <Found key="found" {...{ plan, checker, finding, replay, rows }} />];
    }
    if (finding !== null)
      return [
        finding.type,
        t(verdictSentences(finding, plan)[0]),
        <Unchecked key="rest" {...{ plan, finding, ask, bound, children }} />,
      ];
    const about = (text: ReactNode, button: string): JSX.Element => (
      <>
        <p>{text}</p>
        {(progress?.states ?? 0) > manyStates && !plan.isRule && <Doubt plan={plan}>{children}</Doubt>}
        {button === 'cancel' && progress?.stoppedBy === null && <p>{t('check.limit', patience)}</p>}
        {button === 'again' && <Gaps plan={plan} />}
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
  ask,
  bound,
  children,
}: PropsWithChildren<Asking & { readonly plan: Planned; readonly finding: Finding }>): JSX.Element {
  const t = useWords();
  const [, ...counts] = verdictSentences(finding, plan);
  const goal = plan.question?.goal ?? null;
  // A reader may doubt that these bounds give the rule a chance to matter.
  const findsBug = useMemo(() => {
    const without = plan.inquiry.hasAllRules && planned(plan, { ...plan.inquiry, hasAllRules: false }).question;
    return without && knownFinding(without)?.type === 'found';
  }, [plan]);
  const price = otherHalves[goal ?? ''] ?? 'blocked';
  const order = plan.bounds.detours === null ? [] : [orderSentence(plan.bounds)];
  const why = [
    ...order,
    ...counts.slice(0, 1),
    ...(findsBug ? ['check.never.control'] : []),
    ...idleSentences(plan, goal),
  ];
  const checked = [...counts.slice(1), ...checkedSentences(plan, goal, t)];
  return (
    <>
      <p>
        {plan.isOwnLarge && !plan.isOwn && !plan.isLarge && <strong>{t('check.never.small')} </strong>}
        {why.map((sentence) => t(sentence)).join(' ')}
      </p>
      <p className="checker-lesson">{argumentText(plan, t)}</p>
      <BatchNote plan={plan} />
      <Harder {...{ plan, bound }} />
      <Doubt plan={plan}>{children}</Doubt>
      {plan.model.goals.some(({ id }) => id === price) && (
        <p>
          {price === 'blocked' && t('check.never.blocking')} <Link id={askSentence(price).id} act={() => ask(price)} />
        </p>
      )}
      <details className="checker-checked">
        <summary>{t('check.checked.meaning')}</summary>
        {checked.map((sentence) => t(sentence)).join(' ')}
        {goal === null && <Properties plan={plan} />}
      </details>
      <Gaps plan={plan} exceeded={finding.exceeded} />
      {finding.type === 'never' && plan.bounds.slowWrites === 0 && (
        <p>
          <Link
            id="check.to.slowWrite"
            act={() => bound({ slowWrites: 1, growth: growthForSlowWrites(plan.model, plan.bounds.growth) })}
          />
        </p>
      )}
    </>
  );
}

/** Offers the faults that this search has left out, although a reader would ask for them next. */
function Harder({ plan: { model, question, bounds }, bound }: Pick<AnswerProps & Asking, 'plan' | 'bound'>): ReactNode {
  const t = useWords();
  const { harder = {} } = model.goals.find(({ id }) => id === question?.goal) ?? {};
  const faults = faultsOf(model).flatMap((fault) => {
    const count = harder[fault] ?? 0;
    return count > bounds[fault] ? t(faultPhrase(model, fault, count)) : [];
  });
  return (
    faults.length > 0 && (
      <p>
        <Link id={{ id: 'check.to.harder', values: { faults } }} act={() => bound(harder)} />
      </p>
    )
  );
}

/** Until a search finds something, a rule that is off looks useless. The children lead to its own counterexample. */
function Doubt({ plan: { entry, setup }, children }: PropsWithChildren<Pick<AnswerProps, 'plan'>>): ReactNode {
  const t = useWords();
  const danger = setup === null ? '' : dangerText({ entry, run: { setup } }, t);
  return doubtSentences(setup?.rulesOff ?? []).map((each) => (
    <p key={each.id}>
      {t(each)} <strong>{danger !== '' && t('check.danger', { danger })}</strong> {children}
    </p>
  ));
}

function Properties({ plan: { entry } }: { readonly plan: Planned }): JSX.Element {
  const t = useWords();
  return (
    <ul className="checker-small">
      {entry.protocol.auditor.invariants.map(({ id }) => (
        <li key={id}>
          <strong>{t(`${invariantText(entry, id)}.name`)}</strong> {t(invariantText(entry, id))}
        </li>
      ))}
    </ul>
  );
}

function Gaps({ plan, exceeded = [] }: { readonly plan: Planned; readonly exceeded?: readonly string[] }): JSX.Element {
  const t = useWords();
  return (
    <>
      <h3>{t('check.unchecked')}</h3>
      <ul className="checker-small">
        {uncheckedSentences(plan, plan.question?.goal ?? null, exceeded, t).map((sentence) => (
          <li key={sentence.id}>{t(sentence)}</li>
        ))}
      </ul>
    </>
  );
}

/** So many rows fill a screen. */
const manyRows = 8;
const scrollToCrux = (): void => document.querySelector('[data-line=missing]')?.scrollIntoView({ block: 'center' });

function Found({
  plan,
  checker,
  finding,
  replay,
  rows,
}: AnswerProps & {
  readonly finding: Finding & { readonly type: 'found' };
  readonly replay: Replay | null;
  readonly rows: readonly Row[];
}): JSX.Element {
  const t = useWords();
  const { entry, question } = plan;
  const { run, what } = finding;
  const off = plan.setup?.rulesOff ?? [];
  const isBlamed = replay !== null && blamesRule(plan, replay);
  const danger = run !== null && isBlamed ? dangerText({ entry, run }, t) : '';
  const played = useMemo(() => replay && toPlay(plan, what, replay, t), [plan, what, replay, t]);
  const failed = replay && failedCall(replay.trace);
  const promise = failed
    ? t(failureSentence(failed.failure, failed.input))
    : question?.goal === null &&
      t('check.promise', { name: foundName(plan, what, t), text: t(invariantText(entry, what)) });
  return (
    <>
      <p>
        {danger === '' ? promise : t('check.danger', { danger })} {flawText(plan, rows, t)}
        {run !== null && off.length > 0 && !isBlamed && t('check.blameless')}
      </p>
      <p className="checker-lesson">
        {run !== null && isBlamed && `${ruleOffText({ entry, run }, 'lesson', t)} `}
        {!plan.setup?.code && meaningSentences(entry, question?.goal ?? null, off).map((meaning) => `${t(meaning)} `)}
        {ownCheckText(entry, `about.${question?.goal}`, t)}
      </p>
      <div className="checker-legend">
        <h3>{t(verdictSentences(finding, plan)[0])}</h3>
        {rows.findIndex(({ kind }) => kind === 'missing') > manyRows && (
          <Link id="lock-step.go.rule" act={scrollToCrux} />
        )}
        {run !== null && (
          <details className="checker-checked">
            <summary>{t('check.cards.how')}</summary>
            {t('check.cards.changed')} {cardsText(entry, rows, t)} {ownCheckText(entry, 'staysFilled', t)}
          </details>
        )}
      </div>
      <small>{signsText(entry, rows, t)}</small>
      {run === null ? (
        <p>{t('check.notPlayable')}</p>
      ) : (
        <RunList
          rows={withCruxMarked(rows, played?.found.crux?.step, ruleOffText({ entry, run }, 'crux', t))}
          names={run.setup.processes.map(({ name }) => name)}
          knownRule={off.length === 1 ? off[0] : undefined}
        />
      )}
      {danger !== '' && (
        <p>
          {promise}
          <br />
          {ownCheckText(entry, `after.${what}`, t)}
        </p>
      )}
      {played !== null && <WaysToPlay {...{ plan, checker, played }} count={isBlamed ? off.length : 0} />}
    </>
  );
}
