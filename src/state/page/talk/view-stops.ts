import { type Instant, instant } from '../../../engine/kernel/ids';
import type { PlayerStore } from '../../player/contract';

/** The next or previous stop of a view. Null if it has no more. */
type ViewStops = (way: 1 | -1) => Instant | null;

const offered = new WeakMap<PlayerStore, ViewStops>();

/** A view that fills the screen can replace the sentences as the stops of a clicker. Call the result to end that. */
export function offerViewStops(run: PlayerStore, stops: ViewStops): () => void {
  offered.set(run, stops);
  return () => void offered.delete(run);
}

/** The nearest stop that the view of any of these runs offers, or null. */
export function viewStop(runs: readonly PlayerStore[], way: 1 | -1): Instant | null {
  const stops = runs.flatMap((run) => offered.get(run)?.(way) ?? []);
  return stops.length === 0 ? null : instant(way > 0 ? Math.min(...stops) : Math.max(...stops));
}
