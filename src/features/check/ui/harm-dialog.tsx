import { type JSX, useEffect, useMemo } from 'react';
import { lossTrialFor } from '../../../engine/checker/forgetting';
import { verdictSentences } from '../../../engine/findings/check-words';
import { boundsText, lossPlan, lossText } from '../../../engine/findings/loss-plan';
import { type Planned, subjectOf } from '../../../engine/findings/plan';
import { useWords } from '../../../engine/i18n/use-words';
import { currentTrace } from '../../../engine/runs/selectors';
import { usePage, usePageStore } from '../../../state/page/use-page';
import { usePlayerStore } from '../../../state/player/use-player';
import { Dialog } from '../../../ui/controls/dialog';
import type { Checker } from './checker-ports';
import { openPreparedRun } from './open-prepared-run';
import { useHarmSearch } from './use-harm-search';

/** “Can it do harm?” It shows the search, and gives way to the harmful run. Closing it cancels the search. */
export function HarmDialog({ checker }: { readonly checker: Checker }): JSX.Element | null {
  const page = usePageStore();
  const player = usePlayerStore();
  const loss = usePage(({ where }) => where.dialog?.loss);
  const plan = useMemo(() => {
    const state = player.getState();
    const subject = subjectOf(checker, state.entry.protocol.id);
    const trial = subject && loss ? lossTrialFor(subject.model, loss) : -1;
    return subject && trial !== -1 ? lossPlan(subject, trial, currentTrace(state).setup) : null;
  }, [checker, player, loss]);
  useEffect(() => {
    if (plan !== null || page.getState().where.dialog?.id !== 'harm') return;
    const { entry, scenario } = player.getState();
    if (!openPreparedRun(page, entry, checker, scenario)) page.getState().closeDialog();
  }, [plan, page, player, checker]);
  return plan && <Search plan={plan} checker={checker} />;
}

function Search({ plan, checker }: { readonly plan: Planned; readonly checker: Checker }): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const { progress, finding, failure } = useHarmSearch(plan, checker, true, player.getState().scenario);
  const status = (): string => {
    if (plan.question === null) return t('check.impossible');
    if (failure !== null) return `${t('check.failure')} ${failure || t('check.failure.load')}`;
    if (finding === null) return t('check.running');
    if (finding.type === 'found') return t(finding.run === null ? 'check.notPlayable' : 'check.running');
    const [verdict, ...counts] = verdictSentences(finding, plan);
    return [finding.type === 'never' ? 'check.harm.none' : verdict, ...counts.slice(0, 1)]
      .map((each) => t(each))
      .join(' ');
  };
  return (
    <Dialog id="harm" title={t('story.ask.harm')}>
      <p>
        {lossText(plan, t)} {t('check.harm.searching')}
      </p>
      <p>
        <strong role="status">{status()}</strong>{' '}
        {progress &&
          t('check.soFar', { depth: progress.depth, count: progress.standsFor, isGoal: Boolean(plan.question?.goal) })}
      </p>
      {finding !== null && finding.type !== 'found' && <p>{boundsText(plan, t)}</p>}
    </Dialog>
  );
}
