import { useEffect, useEffectEvent, useLayoutEffect } from 'react';
import { isWhatIf } from '../../../engine/contract/story';
import { pairOf } from '../../../state/page/compare/pair';
import type { PageStore } from '../../../state/page/contract';
import { currentRun, isRunInFront } from '../../../state/page/current-run';
import { speakersQuestion } from '../../../state/page/suggestion';
import { presenting, usePresenting } from '../../../state/page/talk/presenting';
import type { Walk } from '../../../state/page/talk/walk';
import { usePageStore } from '../../../state/page/use-page';
import { isFindingTold } from '../../../state/page/way-back';
import { nextQuestion } from '../../../state/page/what-next';
import type { PlayerStore } from '../../../state/player/contract';
import { atViewPosition } from '../../../state/player/position';
import { ask, askedNow } from '../../../ui/caption/asking';
import { pursue } from '../../../ui/caption/next-question';
import { inEnglish } from '../../../ui/keys/key-press';
import { useKeys } from '../../../ui/keys/use-keys';
import { type PresenterAction, presenterActionOf } from '../../../ui/keys-sheet/presenter-keys';
import type { NotesAsk } from './notes-channel';

/** Handles the keys of a clicker before the page sees them. */
export function usePresenterKeys(walk: Walk, openNotes: () => void): void {
  const page = usePageStore();
  useKeys('presentation', (event) => {
    const action = presenterActionOf(event, event.target instanceof Element ? event.target : null);
    // What the user types is for the dialog, even while it loads.
    if (action === null || !isRunInFront(page.getState().where)) return false;
    if (event.repeat) return true;
    if (action === 'notes') openNotes();
    else perform(action, walk, page);
    return true;
  });
  useEarlyPresses(walk, page);
  useLayoutEffect(() => {
    const release = (event: KeyboardEvent): void => {
      if (inEnglish(event).key === 'l') presenting.setPointing(false);
    };
    const lose = (): void => presenting.setPointing(false);
    const end = new AbortController();
    window.addEventListener('keyup', release, { signal: end.signal });
    // If the user releases a key in another window, this page gets no `keyup`.
    window.addEventListener('blur', lose, { signal: end.signal });
    return () => end.abort();
  }, []);
}

/** Repeats the presses that came during loading. Each waits until the talk has drawn the effect of the one before. */
function useEarlyPresses(walk: Walk, page: PageStore): void {
  const presses = usePresenting((now) => now.earlyPresses);
  const repeat = useEffectEvent((press: 'next' | 'previous') => {
    perform(press, walk, page);
    presenting.dropOldestPress();
  });
  useEffect(() => {
    const [oldest] = presses;
    if (oldest === undefined) return;
    const timer = setTimeout(() => repeat(oldest));
    return () => clearTimeout(timer);
  }, [presses]);
}

/** Does what the speaker asks for, with a key or in the notes window. */
export function perform(
  action: Exclude<PresenterAction, 'notes'> | NotesAsk,
  walk: Walk,
  page: PageStore,
  player = currentRun(page.getState()),
): void {
  switch (action) {
    case 'next':
      return presenting.get().isBlank ? presenting.setBlank(false) : goOn(walk, page, player);
    case 'previous':
      return walk.back();
    case 'blank':
      // The run must not continue behind the black screen.
      player.getState().pause();
      return presenting.setBlank(!presenting.get().isBlank);
    case 'laser':
      return presenting.setPointing(true);
    case 'undo':
      // Stop at the moment of the act, so that the speaker can tell how the run went before.
      player.getState().pause();
      return player.getState().undo();
    case 'togglePlay':
      return walk.togglePlay();
    case 'restartClock':
      return presenting.restartClock(Date.now());
    case 'question': {
      const next = speakersQuestion(atViewPosition(player.getState()), pairOf(page) !== null);
      presenting.setBlank(false);
      return next === null ? undefined : pursue(player, next);
    }
    case 'swallow':
      return;
  }
}

/** A run of the checker can end with “Why must they wait?”. A clicker shows the answer before it leaves the run. */
function goOn(walk: Walk, page: PageStore, player: PlayerStore): void {
  const isLeaving = isFindingTold(page.getState()) && pairOf(page) === null && askedNow() === null;
  const next = isLeaving ? nextQuestion(player.getState()) : null;
  if (next === null || isWhatIf(next)) walk.on();
  else ask(player, next);
}
