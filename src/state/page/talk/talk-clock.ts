import { presenting } from './presenting';

const key = 'ensemble.presenter.since';
/** A later presentation is another talk. */
const longestTalkMs = 3 * 60 * 60 * 1000;

/** Continues the clock of the talk after a break or a reload. Returns a function that stops keeping it. */
export function keepClock(storage: () => Pick<Storage, 'getItem' | 'setItem'>): () => void {
  try {
    const kept = storage();
    const since = Number(kept.getItem(key));
    if (presenting.get().since - since < longestTalkMs) presenting.restartClock(since);
    const keep = (): void => kept.setItem(key, String(presenting.get().since));
    keep();
    return presenting.subscribe(keep);
  } catch {
    // Without storage, the clock restarts.
    return () => undefined;
  }
}
