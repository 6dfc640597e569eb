import { instant } from '../../src/engine/kernel/ids';
import { secondAt } from '../../src/engine/story/reading';
import { type ButtonId, pressButton } from '../../src/state/player/acts/buttons';
import type { Player, PlayerStore } from '../../src/state/player/contract';
import { narrationOf } from '../../src/state/player/story/narration-of';
import { clusterOf } from './cluster';
import { randomNumbers } from './random-presses';

export type Press = ButtonId | 'power cut';

export interface TimedPress {
  /** At the end of the story. */
  readonly state: Player;
  /** The instant of the last press. */
  readonly from: number;
  /** The seconds from that press to an instant, on the player's clock. */
  secondsTo(when: number): number;
  /** The same to the last key sentence of a kind. Infinite if there is none. */
  secondsToLast(kind: string): number;
}

/** Presses one after the other, each some time after the story before it. The seed also chooses those moments. */
export function timedPress(setup: string, presses: readonly Press[], seed: number): TimedPress {
  const player = clusterOf(`${setup}; seed: ${seed}`);
  const { getState } = player;
  const upTo = randomNumbers(setup, seed);
  let from = 0;
  for (const press of presses) {
    // A fault during a round of heartbeats reaches only some followers, which then time out far apart.
    wait(player, upTo(3_000_000), seed % 2 === 0 ? 1 + upTo(7) : 0);
    if (press === 'power cut') getState().command('die leader');
    else pressButton(getState(), press);
    from = getState().playhead;
    getState().toEnd();
  }
  const { keys, reading } = narrationOf(getState()).quick();
  const secondsTo = (when: number): number => secondAt(reading, when) - secondAt(reading, from);
  const secondsToLast = (kind: string): number => {
    const told = keys.findLast(({ at, claim }) => at > from && claim.kind === kind);
    return told === undefined ? Number.POSITIVE_INFINITY : secondsTo(told.at);
  };
  return { state: getState(), from, secondsTo, secondsToLast };
}

function wait({ getState }: PlayerStore, microseconds: number, steps: number): void {
  getState().seek(instant(getState().playhead + microseconds));
  for (let step = 0; step < steps; step++) getState().stepForward();
}

/** Of ZooKeeper's election after a kill: the share from the first vote to the winner, and the seconds between the closest changes. */
export function voteTimes({ state, from, secondsTo, secondsToLast }: TimedPress): { share: number; closest: number } {
  const changed = narrationOf(state)
    .quick()
    .changes.flatMap(({ to }) => (to > from ? secondsTo(to) : []));
  return {
    share: (secondsToLast('elected') - secondsToLast('noticed')) / secondsToLast('serves'),
    closest: Math.min(...changed.slice(1).map((second, i) => second - changed[i])),
  };
}
