import type { Player, PlayerStore } from '../player/contract';
import type { PageState, PageStore, Whereabouts } from './contract';

type Shown = Pick<PageState, 'first' | 'where'>;

/** The run that the inspector, the lists and the keys use. */
export const currentRun = ({ first, where: { pair } }: Shown): PlayerStore => pair?.runs[pair.side] ?? first;

export const currentState = (page: PageStore): Player => currentRun(page.getState()).getState();

/** Whether neither another screen nor a dialog hides the run. */
export const isRunInFront = ({ route, dialog }: Whereabouts): boolean => route.screen === 'play' && dialog === null;

/** One run, or both of a pair. */
export const runsOf = ({ first, where: { pair } }: Shown): readonly PlayerStore[] => pair?.runs ?? [first];

/** Calls `listener` when the current run changes, or another run becomes current. Call the result to stop. */
export function followCurrentRun(page: PageStore, listener: (state: Player, before: Player) => void): () => void {
  // An earlier listener can have changed the run again.
  const tell = (_: unknown, before: Player): void => listener(currentState(page), before);
  let stopRun = currentRun(page.getState()).subscribe(tell);
  const stopPage = page.subscribe((now, before) => {
    if (currentRun(now) === currentRun(before)) return;
    stopRun();
    stopRun = currentRun(now).subscribe(tell);
    tell(null, currentRun(before).getState());
  });
  return () => {
    stopPage();
    stopRun();
  };
}
