import type { JSX, ReactNode } from 'react';
import { foundId } from '../../../engine/findings/found-id';
import { subjectOf } from '../../../engine/findings/plan';
import { ruleRows } from '../../../engine/findings/rule-rows';
import { useWords } from '../../../engine/i18n/use-words';
import { currentTrace } from '../../../engine/runs/selectors';
import { checkDialogs, checkRoute } from '../../../state/page/checking';
import { isAsScripted } from '../../../state/page/compare/lock-step';
import type { OverviewId } from '../../../state/page/contract';
import { presenting, usePresenting } from '../../../state/page/talk/presenting';
import { useNavigate, usePage } from '../../../state/page/use-page';
import { usePlayerStore } from '../../../state/player/use-player';
import { Cover } from '../../../ui/modal/cover';
import { HeadStart } from '../../../ui/story/talk/story-head';
import type { Checker } from './checker-ports';
import { chosenProtocol, useKeptProtocol } from './chosen-protocol';
import { DecidedView, obstacleIn, useExample } from './decided-view';
import { InquiryView } from './inquiry-view';
import { isKnown } from './is-known';
import { RulesTable } from './rules-table';
import './checker.css';

const tabs = ['cluster', 'rules', 'decided'] as const;

/** A goal is a property of a cluster. */
const tabOf = (id: OverviewId): (typeof tabs)[number] =>
  tabs.find((tab) => checkDialogs[tab] === id) ?? (id === checkDialogs.rule ? 'rules' : 'cluster');

/** All views of the checker. Each has a route of its own, so that the search and the Back button can open it. */
export function CheckerDialog({ id, checker }: { readonly id: OverviewId; readonly checker: Checker }): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const navigate = useNavigate();
  const isPresenting = usePresenting(({ isOn }) => isOn);
  const route = usePage(({ where }) => where.route);
  const isMissing = route.screen === 'check' && !isKnown(route, checker);
  useKeptProtocol();
  const openExample = useExample(checker);
  const show = (next: OverviewId): void => {
    const state = player.getState();
    navigate(checkRoute(next));
    // A counterexample has no single outcome, and the first run is too large. Neither is the user's work.
    const { id, parts } = state.scenario;
    const isUntouched = (id === foundId || parts.fields.entrance === '1') && isAsScripted(state);
    const subject = subjectOf(checker, state.entry.protocol.id);
    if (next === checkDialogs.decided && isUntouched && obstacleIn(currentTrace(state), subject))
      openExample(chosenProtocol(state));
  };
  // A famous bug is a question of its own.
  const sought = ruleRows(checker.models).find((each) => each.id === id && each.bugs.length === 0);
  const view = sought === undefined ? id : checkDialogs.rules;
  const views: Readonly<Record<OverviewId, ReactNode>> = {
    [checkDialogs.rules]: <RulesTable {...{ checker, sought }} />,
    [checkDialogs.decided]: <DecidedView checker={checker} />,
  };
  return (
    <Cover
      id={id}
      label={t('story.checker')}
      title={t('story.checker')}
      head={<HeadStart section="check" />}
      first="h1"
      main=":not([data-end]) > .checker-primary"
      choices={
        <nav aria-label={t('story.checker')}>
          {tabs.map((tab) => (
            <button key={tab} type="button" aria-pressed={tab === tabOf(view)} onClick={() => show(checkDialogs[tab])}>
              {tab === tabOf(view) && view !== checkDialogs[tab] && <span aria-hidden="true">‹ </span>}
              {t(`check.tab.${tab}`)}
            </button>
          ))}
          <button type="button" onClick={() => navigate({ screen: 'logs' })}>
            {t('check.logs.tab')}
          </button>
          <button
            type="button"
            className="checker-present"
            disabled={isPresenting}
            onClick={() => presenting.begin(Date.now())}
          >
            {t(isPresenting ? 'check.clicker' : 'story.present')}
          </button>
        </nav>
      }
    >
      <div className="checker">
        {isMissing ? <Missing /> : (views[view] ?? <InquiryView key={id} dialog={id} checker={checker} />)}
      </div>
    </Cover>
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
