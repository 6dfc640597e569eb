import { type Duration, milliseconds } from '../../../engine/kernel/ids';
import type { Point } from '../../stage/ways';

export type Pull = { readonly type: 'drop' } | { readonly type: 'delay'; readonly by: Duration };

/** Ignore shorter pulls. */
const leastBack = 14;
/** The delay doubles with each such distance, so short delays are precise and long ones are possible. */
const doubling = 22;
const longestMs = 60_000;
/** A message is lost if the user pulls it higher than this, and not much further back. */
const offWay = 46;
const leastSlant = 0.8;

/** What it means to pull a message this far. `direction` is 1 if it flies to the right, or else -1. */
export function pullOf({ x, y }: Point, direction: number, isHeld: boolean): Pull | null {
  const [back, up] = [-x * direction, -y];
  if (up > offWay && up > Math.abs(back) * leastSlant) return { type: 'drop' };
  // A message that a cut holds back has no arrival time to change.
  if (isHeld || back < leastBack) return null;
  return { type: 'delay', by: milliseconds(Math.min(longestMs, rounded(2 ** ((back - leastBack) / doubling)))) };
}

/** Rounds to whole milliseconds, then to fives, tens and hundreds. */
function rounded(ms: number): number {
  const unit = ms < 20 ? 1 : ms < 100 ? 5 : ms < 1000 ? 10 : 100;
  return Math.round(ms / unit) * unit;
}
