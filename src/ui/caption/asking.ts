import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { Question } from '../../engine/contract/describe';
import type { Claim } from '../../engine/contract/story';
import type { AnyTrace } from '../../engine/runs/any-trace';
import { currentTrace } from '../../engine/runs/selectors';
import type { PlayerStore } from '../../state/player/contract';
import { isResumable } from '../../state/player/playback/is-moving';
import { atViewPosition } from '../../state/player/position';
import { headlineScene } from '../../state/player/story/played-run';
import { usePlayer } from '../../state/player/use-player';

interface Asked {
  readonly question: Question;
  readonly trace: AnyTrace;
  readonly claim: Claim | null;
}

/** The question that the page answers now, and its run. Null while the page tells the run. */
const store = createStore<Asked | null>()(() => null);
/** "Why?" The answer chooses the question that fits this moment best. */
export const openQuestion: Question = {
  ...{ kind: 'why', about: { type: 'whole' } },
  asked: { id: 'story.why', values: {} },
};

let unsubscribe: () => void = () => undefined;
/** Goes on if the run was playing when it was asked. */
let goOn: () => void = () => undefined;

/** Stops the run and answers a question about this moment. An old error disappears. The answer disappears as soon as the run moves. */
export function ask(player: PlayerStore, question: Question): void {
  const { pause, dismissNotice } = player.getState();
  const isPlaying = isResumable(player.getState());
  const claim = headlineScene(atViewPosition(player.getState()))?.claim ?? null;
  pause();
  dismissNotice();
  const { step, ...run } = atViewPosition(player.getState());
  const trace = currentTrace(run);
  change({ question, trace, claim });
  goOn = isPlaying ? () => player.getState().play() : () => undefined;
  unsubscribe = player.subscribe((state) => {
    const now = atViewPosition(state);
    if (isResumable(now) || now.step !== step || currentTrace(now) !== trace) change(null);
  });
}

export function stopAsking(): void {
  change(null);
  goOn();
}

function change(asked: Asked | null): void {
  unsubscribe();
  unsubscribe = () => undefined;
  store.setState(asked, true);
}

/** Of two runs, only the one that was asked answers. */
export function useAsked(): Question | null {
  const trace = usePlayer(currentTrace);
  return useStore(store, (asked) => (asked?.trace === trace ? asked.question : null));
}
/** The headline that the user has asked about. The pause can have brought another one. */
export const askedClaim = (): Claim | null => store.getState()?.claim ?? null;
export const askedNow = (): Question | null => store.getState()?.question ?? null;
