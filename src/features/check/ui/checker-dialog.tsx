import type { JSX, ReactNode } from 'react';
import { foundId } from '../../../engine/findings/found-id';
import { subjectOf } from '../../../engine/findings/plan';
import { ruleRows } from '../../../engine/findings/rule-rows';
import { useWords } from '../../../engine/i18n/use-words';
import { currentTrace } from '../../../engine/runs/selectors';
import { checkDialogs } from '../../../state/page/checking';
import { isAsScripted } from '../../../state/page/compare/lock-step';
import type { OverviewId } from '../../../state/page/contract';
import { usePage } from '../../../state/page/use-page';
import { usePlayerStore } from '../../../state/player/use-player';
import { CheckScreen, type CheckTab } from './check-screen';
import type { Checker } from './checker-ports';
import { chosenProtocol } from './chosen-protocol';
import { DecidedView, obstacleIn, useExample } from './decided-view';
import { InquiryView } from './inquiry-view';
import { isKnown } from './is-known';
import { ReachView } from './reach-view';
import { RulesTable } from './rules-table';
import './checker.css';

const checkerTabs = ['cluster', 'rules', 'reach', 'decided'] as const;

/** A goal is a property of a cluster. */
const tabOf = (id: OverviewId): CheckTab =>
  checkerTabs.find((tab) => checkDialogs[tab] === id) ?? (id === checkDialogs.rule ? 'rules' : 'cluster');

/** All views of the checker. Each has a route of its own, so that the search and the Back button can open it. */
export function CheckerDialog({ id, checker }: { readonly id: OverviewId; readonly checker: Checker }): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const route = usePage(({ where }) => where.route);
  const isMissing = route.screen === 'check' && !isKnown(route, checker);
  const openExample = useExample(checker);
  const offerExample = (next: CheckTab): void => {
    const state = player.getState();
    // A counterexample has no single outcome, and the first run is too large. Neither is the user's work.
    const { id, parts } = state.scenario;
    const isUntouched = (id === foundId || parts.fields.entrance === '1') && isAsScripted(state);
    const subject = subjectOf(checker, state.entry.protocol.id);
    if (next === 'decided' && isUntouched && obstacleIn(currentTrace(state), subject))
      openExample(chosenProtocol(state));
  };
  // A famous bug is a question of its own.
  const sought = ruleRows(checker.models).find((each) => each.id === id && each.bugs.length === 0);
  const view = sought === undefined ? id : checkDialogs.rules;
  const views: Readonly<Record<OverviewId, ReactNode>> = {
    [checkDialogs.rules]: <RulesTable {...{ checker, sought }} />,
    [checkDialogs.reach]: <ReachView checker={checker} />,
    [checkDialogs.decided]: <DecidedView checker={checker} />,
  };
  return (
    <CheckScreen
      id={id}
      label={t('story.checker')}
      tab={tabOf(view)}
      onShow={offerExample}
      main=".checker-answer :not([data-end]) > .primary"
    >
      <div className="checker">
        {isMissing ? <Missing /> : (views[view] ?? <InquiryView dialog={id} checker={checker} />)}
      </div>
    </CheckScreen>
  );
}

function Missing(): JSX.Element {
  const t = useWords();
  return (
    <>
      <div className="checker-head">
        <h1 tabIndex={-1}>{t('check.unknownAddress')}</h1>
      </div>
      <p className="checker-reason" role="alert">
        {t('check.unknownAddress.why')}
      </p>
    </>
  );
}
