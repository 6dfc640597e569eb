import { type JSX, useMemo } from 'react';
import { foundId } from '../../../engine/findings/found-id';
import type { Titled } from '../../../engine/findings/found-run';
import type { Inquiry } from '../../../engine/findings/inquiry';
import { lookAlikes } from '../../../engine/findings/look-alike';
import type { Planned } from '../../../engine/findings/plan';
import { useWords } from '../../../engine/i18n/use-words';
import { currentTrace } from '../../../engine/runs/selectors';
import { presenting } from '../../../state/page/talk/presenting';
import { usePageStore } from '../../../state/page/use-page';
import { type Offer, offerAndReturn, offers } from '../../../state/page/way-back';
import { usePlayerStore } from '../../../state/player/use-player';
import { Button } from '../../../ui/controls';
import { Action } from './actions';
import type { Checker } from './checker-ports';
import { useOpenFinding } from './use-open-finding';

interface WaysProps {
  readonly plan: Planned;
  readonly checker: Checker;
  readonly played: Titled;
  /** The rules that are to blame. */
  readonly count: number;
}

/** What a talk has shown last of each answer. A question that is asked again, after a rehearsal, begins afresh. */
const shown = new WeakMap<Inquiry, 'run' | 'alike'>();

/** The buttons below a run that the checker has found. A clicker plays the run first, because the list would give its end away. */
export function WaysToPlay({ plan, checker, played, count }: WaysProps): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const page = usePageStore();
  const play = useOpenFinding(checker);
  const isBlocked = plan.question?.goal === 'blocked' && count === 0;
  const alike = useMemo(() => (isBlocked ? lookAlikes(plan, played.found, t) : null), [isBlocked, plan, played, t]);
  const isAlikeNext = alike !== null && shown.get(plan.inquiry) === 'run';
  // A link opens the run without this page, which then asks about the cluster of that run.
  const wasTold = page.getState().where.origin?.wasTold;
  const wasShown =
    shown.has(plan.inquiry) ||
    (wasTold &&
      player.getState().scenario.id === foundId &&
      plan.inquiry.own === currentTrace(player.getState()).setup);
  const isOver = wasShown && !isAlikeNext && wasTold;
  const show = (both?: typeof alike): void => {
    if (presenting.get().isOn) shown.set(plan.inquiry, both ? 'alike' : 'run');
    play(both ? { ...both[0], alike: both[1] } : played);
  };
  const save = (offer: Offer): void => {
    // The run that aborts ends last, with the conclusion.
    play({ ...played, sequels: alike?.toReversed() ?? [] });
    offerAndReturn(page, offer);
  };
  return (
    <>
      {isAlikeNext && <h2>{t('check.alike', { isNext: true })}</h2>}
      <footer data-next={isAlikeNext || !wasShown || undefined} data-end={isOver ? t('check.end') : undefined}>
        {offers.map((offer) => (
          <Action key={offer} id={`find.${offer}`} act={() => save(offer)} />
        ))}
        {count > 0 && <Action id="check.playAlone" act={() => play({ ...played, isAlone: true })} />}
        {alike && (
          <Action
            id={{ id: 'check.alike', values: { isNext: isAlikeNext } }}
            act={() => show(alike)}
            isMain={isAlikeNext}
          />
        )}
        <Button kind={isAlikeNext ? 'plain' : 'primary'} data-testid="play-found" onClick={() => show()}>
          {t('check.play', { count })}
        </Button>
      </footer>
    </>
  );
}
