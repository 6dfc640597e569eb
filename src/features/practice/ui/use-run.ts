import { useEffect, useMemo } from 'react';
import type { ProtocolEntry } from '../../../engine/contract/entry';
import { stepIndex } from '../../../engine/kernel/ids';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { endOf, instantOf, lastStep } from '../../../engine/runs/timeline';
import { secondAt } from '../../../engine/story/reading';
import type { PageStore } from '../../../state/page/contract';
import { createPage } from '../../../state/page/create-page';
import { currentState } from '../../../state/page/current-run';
import { prefersCalm } from '../../../state/page/prefers-calm';
import { type Shown, sealedPlayer } from '../../../state/page/study-player';
import { usePage } from '../../../state/page/use-page';
import type { PlayerStore } from '../../../state/player/contract';
import { isBroken } from '../../../state/player/run/advance';
import { toldRun } from '../../../state/player/story/told-run';
import { useStudy } from './use-study';

/** A page of its own, with its player, for a part of the study mode. `create` is called again only for another trace. */
export function useOwnPage(entry: ProtocolEntry, trace: AnyTrace, create: (shown: Shown) => PlayerStore): PageStore {
  const { clock } = useStudy();
  const language = usePage((state) => state.language);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another language must not take the user's acts away
  const page = useMemo(() => createPage(create({ entry, trace, language, clock })), [entry, trace, clock]);
  useEffect(() => page.getState().setLanguage(language), [page, language]);
  useEffect(() => () => currentState(page).pause(), [page]);
  return page;
}

/** Plays a run from a step to its end, in at most about this many seconds. With reduced motion, it shows the end. */
export function usePlayed(entry: ProtocolEntry, trace: AnyTrace, steps: number, seconds: number): PageStore {
  const page = useOwnPage(entry, trace, sealedPlayer);
  const player = page.getState().first;
  useEffect(() => {
    if (prefersCalm() || steps >= trace.steps.length) return;
    const { seek, setSpeed, play } = player.getState();
    const from = instantOf(trace, stepIndex(steps - 1));
    const { reading } = toldRun(player.getState());
    seek(from);
    setSpeed(Math.max(1, (secondAt(reading, endOf(trace)) - secondAt(reading, from)) / seconds));
    play();
    // The page stops at a broken property. Here the damage that follows is the point.
    return player.subscribe((state, before) => {
      if (before.isPlaying && !state.isPlaying && isBroken(trace, state.step) && state.step < lastStep(trace)) play();
    });
  }, [player, trace, steps, seconds]);
  return page;
}
