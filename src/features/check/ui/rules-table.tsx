import { type JSX, useEffect, useMemo, useRef, useState } from 'react';
import { createStore } from 'zustand/vanilla';
import type { Question } from '../../../engine/checker/check';
import type { ProtocolEntry } from '../../../engine/contract/entry';
import type { Inquiry } from '../../../engine/findings/inquiry';
import { glance, patience, type Report, type StartJob } from '../../../engine/findings/job';
import { lossPlan } from '../../../engine/findings/loss-plan';
import { type Planned, planned, type Subject, subjectOf, whyNot } from '../../../engine/findings/plan';
import type { RuleRow } from '../../../engine/findings/rule-rows';
import { bugsText, ownCheckText, ruleText } from '../../../engine/findings/words';
import { useWords } from '../../../engine/i18n/use-words';
import type { RuleId } from '../../../engine/kernel/protocol';
import { openInquiry } from '../../../state/page/checking';
import { usePageStore } from '../../../state/page/use-page';
import { usePlayerStore } from '../../../state/player/use-player';
import type { Checker } from './checker-ports';
import { chosenProtocol, useKeptProtocol } from './chosen-protocol';
import { LossRows } from './loss-rows';
import { NoModel } from './no-model';
import { ProtocolChoice } from './protocol-choice';
import { SearchResult } from './search-result';
import { knownFinding, startSearch } from './use-search';

interface TableProps {
  readonly checker: Checker;
  /** The rule that the user has searched for. */
  readonly sought?: RuleRow | undefined;
}

/** The rule that the user has opened from the table. The next table begins at its row. */
const opened = createStore<Pick<RuleRow, 'protocol' | 'rule'> | null>()(() => null);

/** What each safety rule is for. The checker turns each one off and searches, so the table has no typed results. */
export function RulesTable({ checker, sought }: TableProps): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const [chosen, choose] = useState(() => sought?.protocol ?? chosenProtocol(player.getState()));
  useKeptProtocol(chosen);
  const [marked] = useState(() => sought ?? opened.getState());
  useEffect(() => opened.setState(null), []);
  const { entries } = checker.registry;
  const entry = entries.find(({ protocol }) => protocol.id === chosen);
  const subject = useMemo(() => subjectOf(checker, chosen), [checker, chosen]);
  return (
    <>
      <div className="checker-head">
        <h1 tabIndex={-1}>{t('check.show.rules')}</h1>
        <ProtocolChoice entries={entries} chosen={chosen} choose={choose} isInline />
      </div>
      {subject === null ? (
        entry && <NoModel {...{ entry, checker, choose }} rule={null} />
      ) : (
        <Rows key={chosen} {...{ subject, checker }} marked={marked?.protocol === chosen ? marked.rule : null} />
      )}
    </>
  );
}

interface Row {
  readonly rule: RuleId;
  /** Null if the model says why it cannot show this rule. */
  readonly plan: Planned | null;
}

interface RowsProps {
  readonly subject: Subject;
  readonly checker: Checker;
  /** The page scrolls to this rule, and the checker tries it first. */
  readonly marked: RuleId | null;
}

function Rows({ subject, checker, marked }: RowsProps): JSX.Element {
  const t = useWords();
  const page = usePageStore();
  const { entry, model } = subject;
  const rows = useMemo(() => rowsOf(subject), [subject]);
  const losses = useMemo(() => (model.lossTrials ?? []).map((_, i) => lossPlan(subject, i)), [subject, model]);
  const [reports, setReports] = useState<ReadonlyMap<Question, Report>>(new Map());
  useEffect(() => {
    const plans = rows
      .toSorted((a, b) => Number(b.rule === marked) - Number(a.rule === marked))
      .map(({ plan }) => plan);
    const questions = [...plans, ...losses].flatMap((plan) => plan?.question ?? []);
    return searchAll(checker.start, questions, (question, report) =>
      setReports((all) => new Map(all).set(question, report)),
    );
  }, [checker.start, rows, losses, marked]);
  const markedRow = useRef<HTMLTableRowElement>(null);
  useEffect(() => {
    // The dialog opens only after this effect, and then scrolls to its heading.
    const frame = requestAnimationFrame(() => markedRow.current?.scrollIntoView({ block: 'center' }));
    return () => cancelAnimationFrame(frame);
  }, []);
  const open = (rule: RuleId): void => {
    opened.setState({ protocol: entry.protocol.id, rule });
    openInquiry(page, inquiryFor(entry, rule));
  };
  return (
    <table className="checker-rules">
      <thead>
        <tr>
          <th scope="col">{t('check.table.rule')}</th>
          <th scope="col">
            {t('check.table.without')} <small>{ownCheckText(entry, 'labels', t)}</small>
          </th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ rule, plan }) => (
          <tr
            key={rule}
            ref={rule === marked ? markedRow : null}
            aria-current={rule === marked}
            data-testid={`rule-${rule}`}
          >
            <th scope="row">
              {t(ruleText(entry, rule))} <small>{bugsText(entry, [rule], t)}</small>
            </th>
            <td data-heading={t('check.table.without')}>
              {plan?.question ? (
                <button type="button" onClick={() => open(rule)}>
                  <SearchResult plan={plan} report={reportOn(plan.question, reports)} />
                </button>
              ) : (
                t(whyNot(model, rule) ?? 'check.impossible')
              )}
            </td>
          </tr>
        ))}
      </tbody>
      <LossRows {...{ entry, checker }} plans={losses} reportOn={(question) => reportOn(question, reports)} />
    </table>
  );
}

const inquiryFor = ({ protocol }: ProtocolEntry, rule: RuleId): Inquiry => ({
  protocol: protocol.id,
  own: null,
  goal: null,
  rule,
});

const rowsOf = (subject: Subject): readonly Row[] =>
  subject.entry.protocol.rules
    .filter(({ isSwitch }) => isSwitch)
    .map(({ id: rule }) => ({
      rule,
      plan: whyNot(subject.model, rule) === null ? planned(subject, inquiryFor(subject.entry, rule)) : null,
    }));

function reportOn(question: Question, reports: ReadonlyMap<Question, Report>): Report | undefined {
  const finding = knownFinding(question);
  return finding === undefined ? reports.get(question) : { type: 'finding', finding };
}

/** One search after the other. A long one waits until the short ones have ended. The returned function cancels all. */
export function searchAll(
  start: StartJob,
  questions: readonly Question[],
  tell: (question: Question, report: Report) => void,
): () => void {
  const waiting = [glance, patience].flatMap((time) => questions.map((question) => ({ question, time })));
  let cancel = (): void => undefined;
  const next = (): void => {
    const first = waiting.shift();
    if (first === undefined) return;
    const { question, time } = first;
    if (knownFinding(question) !== undefined) return next();
    cancel = startSearch(start, question, time, (report) => {
      const isPostponed = time === glance && report.type === 'finding' && report.finding.type === 'stopped';
      if (!isPostponed) tell(question, report);
      if (report.type !== 'progress') next();
    });
  };
  next();
  return () => cancel();
}
