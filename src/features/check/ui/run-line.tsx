import { type JSX, useEffect } from 'react';
import { createPortal } from 'react-dom';
import { useStore } from 'zustand';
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
import { hasEnded } from '../../../state/player/playback/transport';
import { usePlayer } from '../../../state/player/use-player';
import { Button } from '../../../ui/controls';
import { runLinksSlot } from '../../../ui/header/run-header';
import { useMeasures } from '../../../ui/layout/measures';
import { useClicker } from './use-clicker';
import { useDeciding, useDecision } from './use-decision';
import './run-line.css';

/** The page asks by itself only in small clusters without a leader. The others have too many runs. */
const mostProcesses = 6;
const idleMs = 1500;

interface RunLineProps {
  readonly start: StartJob;
  readonly isPresenting: boolean;
}

/** The buttons that lead to the checker. */
export function RunLine({ start, isPresenting }: RunLineProps): JSX.Element | null {
  const t = useWords();
  const page = usePageStore();
  const { kind } = useMeasures(false);
  const slot = useStore(runLinksSlot);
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
  // The checker has no model of a protocol that extends another. An answer must not replace a button under the finger.
  const isOffered =
    usePlayer((state) => firstCluster(state).entry.replaces === undefined && !state.isPlaying && hasEnded(state)) &&
    !isAsking;
  if (!isShown || (rule === undefined && !isPast && !isOffered)) return null;
  const buttons = (
    <>
      {isPast && decided?.type === 'decided' && (
        <Button
          kind="quiet"
          data-testid="decided-line"
          onClick={() => page.getState().navigate(checkRoute(checkDialogs.decided))}
        >
          {t('check.show.decided')} <span aria-hidden="true">›</span>
        </Button>
      )}
      {rule === undefined && !isPast && (
        <Button kind="quiet" onClick={() => page.getState().navigate(checkRoute(checkDialogs.cluster))}>
          {t('check.show.cluster')} <span aria-hidden="true">›</span>
        </Button>
      )}
      {rule !== undefined && (
        <Button kind="quiet" data-testid="what-breaks" onClick={() => openCheck(page, cluster.setup, rule)}>
          <span className="run-line-note">{t('check.rulesOff', { count: trace.setup.rulesOff.length })}</span>{' '}
          {t('check.show.rule')} <span aria-hidden="true">›</span>
        </Button>
      )}
    </>
  );
  if (kind !== 'phone') return slot && createPortal(buttons, slot);
  return (
    <aside className="story run-line" data-kind={kind} aria-label={t('story.checker')}>
      {buttons}
    </aside>
  );
}
