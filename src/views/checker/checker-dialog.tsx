import type { JSX, ReactNode } from 'react';
import { useWords } from '../../i18n/use-words';
import { askSentence } from '../../player/check-words';
import { checkDialogs, goalDialog } from '../../player/checking';
import type { OverviewId } from '../../player/contract';
import { usePlayer } from '../../player/use-player';
import { Cover } from '../modal/cover';
import { Chevron } from '../story/talk/chevron';
import { useKeptProtocol } from './chosen-protocol';
import { DecidedView } from './decided-view';
import { InquiryView } from './inquiry-view';
import type { Checker } from './job';
import { modelsWith, subjectOf } from './plan';
import { ruleRows } from './rule-rows';
import { RulesTable } from './rules-table';
import { protocolName } from './words';
import './checker.css';

const tabs = ['questions', 'cluster', 'rules', 'decided'] as const;

/** A goal is one of the questions. */
const tabOf = (id: OverviewId): (typeof tabs)[number] =>
  tabs.find((tab) => checkDialogs[tab] === id) ?? (id === checkDialogs.rule ? 'rules' : 'questions');

/** All views of the checker. Each is a dialog of its own, so that the search and the Back button can open it. */
export function CheckerDialog({ id, checker }: { readonly id: OverviewId; readonly checker: Checker }): JSX.Element {
  const t = useWords();
  const openDialog = usePlayer((state) => state.openDialog);
  useKeptProtocol();
  const sought = ruleRows(checker.models).find((each) => each.id === id);
  const view = sought === undefined ? id : checkDialogs.rules;
  const views: Readonly<Record<OverviewId, ReactNode>> = {
    [checkDialogs.questions]: <Questions checker={checker} />,
    [checkDialogs.rules]: <RulesTable {...{ checker, sought }} />,
    [checkDialogs.decided]: <DecidedView checker={checker} />,
  };
  return (
    <Cover
      id={id}
      label={t('story.checker')}
      title={t('story.checker')}
      first="h1"
      main=".checker-primary"
      choices={
        <nav aria-label={t('story.checker')}>
          {tabs.map((tab) => (
            <button
              key={tab}
              type="button"
              aria-pressed={tab === tabOf(view)}
              onClick={() => openDialog(checkDialogs[tab])}
            >
              {t(`check.tab.${tab}`)}
            </button>
          ))}
        </nav>
      }
    >
      <div className="checker">{views[view] ?? <InquiryView dialog={id} checker={checker} />}</div>
    </Cover>
  );
}

/** Every goal of every protocol. */
function Questions({ checker }: { readonly checker: Checker }): JSX.Element {
  const t = useWords();
  const openDialog = usePlayer((state) => state.openDialog);
  const goals = new Set(checker.models.flatMap((model) => model.goals.map(({ id }) => id)));
  return (
    <>
      <h1 tabIndex={-1}>{t('check.show.questions')}</h1>
      <p className="checker-reason">{t('check.about.questions')}</p>
      <ul className="checker-questions">
        {[...goals].map((goal) => {
          const names = modelsWith(goal, checker.models)
            .flatMap(({ protocol }) => subjectOf(checker, protocol.id) ?? [])
            .map(({ entry }) => t(protocolName(entry)));
          return (
            <li key={goal}>
              <button type="button" onClick={() => openDialog(goalDialog(goal))}>
                <span>
                  {t(askSentence(goal))} <Chevron />
                </span>
                <small>{names.join(' · ')}</small>
              </button>
            </li>
          );
        })}
        <li>
          <button type="button" onClick={() => openDialog(checkDialogs.decided)}>
            <span>
              {t('check.show.decided')} <Chevron />
            </span>
            <small>{t('check.decided.any')}</small>
          </button>
        </li>
      </ul>
    </>
  );
}
