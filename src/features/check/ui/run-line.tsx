import { useEffect } from 'react';
import { canBeDecided } from '../../../engine/findings/can-be-decided';
import { foundId } from '../../../engine/findings/found-id';
import { glance, patience, type StartJob } from '../../../engine/findings/job';
import { useWords } from '../../../engine/i18n/use-words';
import { firstCluster } from '../../../engine/runs/before-joins';
import { currentTrace } from '../../../engine/runs/selectors';
import { checkDialogs, checkRoute, openCheck } from '../../../state/page/checking';
import { isRunInFront } from '../../../state/page/current-run';
import { usePage, usePageStore, usePair } from '../../../state/page/use-page';
import { decisionAsOrigin } from '../../../state/page/way-back';
import { usePlayer } from '../../../state/player/use-player';
import { runLinks } from '../../../ui/header/run-links';
import type { HeaderTool } from '../../../ui/header/tools';
import { useClicker } from './use-clicker';
import { useDeciding, useDecision } from './use-decision';

/** The page asks by itself only in small clusters without a leader. The others have too many runs. */
const mostProcesses = 6;
const idleMs = 1500;

interface RunLineProps {
  readonly start: StartJob;
  readonly isPresenting: boolean;
}

/** Gives the header the links that lead to the checker. */
export function RunLine({ start, isPresenting }: RunLineProps): null {
  const t = useWords();
  const page = usePageStore();
  const isAlone = usePair((pair) => pair === null);
  const isInFront = usePage(({ where, isWorkbench }) => isRunInFront(where) && !isWorkbench);
  const isShown = isInFront && isAlone && !isPresenting;
  const isFound = usePlayer(({ scenario }) => scenario.id.startsWith(foundId));
  useClicker(isFound && isInFront && !isPresenting);
  const trace = usePlayer(currentTrace);
  const cluster = usePlayer(firstCluster);
  const decided = useDecision();
  const isCheap =
    usePlayer(({ entry }) => !('leader' in entry.dialect.roles)) && trace.setup.processes.length <= mostProcesses;
  // A link has neither the marks of the decision nor the way to the other outcome, and a speaker relies on both.
  const origin = usePage(({ where }) => where.origin);
  const isLinked = origin === null && isFound;
  // An answer about the other outcome would replace the one to which the user returns.
  const isOther = origin?.about !== undefined && isFound;
  useEffect(() => {
    const { where, go } = page.getState();
    if (isLinked && decided?.type === 'decided') go({ origin: decisionAsOrigin(where) });
  }, [page, isLinked, decided]);
  const isAsking =
    (isLinked ? isInFront && isAlone : isShown) && isCheap && !isOther && canBeDecided(trace) && decided === null;
  // Only the user's own question shows an error.
  useDeciding(start, isAsking ? trace : null, isLinked ? patience : glance, idleMs);
  const isPast = usePlayer(({ step }) => decided?.type === 'decided' && step >= decided.step);
  const [rule] = trace.setup.rulesOff;
  const count = trace.setup.rulesOff.length;
  useEffect(() => {
    if (!isShown) return;
    const showDecision = (): void => page.getState().navigate(checkRoute(checkDialogs.decided));
    const links: HeaderTool[] = isPast
      ? [{ id: 'decided-line', label: t('check.show.decided'), act: showDecision }]
      : [];
    if (rule !== undefined) {
      const label = `${t('check.rulesOff', { count })} ${t('check.show.rule')}`;
      links.push({ id: 'what-breaks', label, act: () => openCheck(page, cluster.setup, rule) });
    }
    runLinks.setState(links, true);
    return () => runLinks.setState([], true);
  }, [page, t, isShown, isPast, cluster, rule, count]);
  return null;
}
