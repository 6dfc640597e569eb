import type { ProtocolEntry } from '../../engine/contract/entry';
import { zookeeperEntry } from '../../protocols/zookeeper/entries';
import type { PlayerStore } from './contract';
import { createPlayer } from './create-player';
import type { Clock } from './playback/playback';
import { sourceOf } from './source-fixture';

/** ZooKeeper as the page knows it, for tests. */
export const entry = zookeeperEntry as unknown as ProtocolEntry;

/** A clock whose frames the test triggers. */
export interface StillClock extends Clock {
  frame(wallMs: number): void;
  isWaiting(): boolean;
  hide(isHidden: boolean): void;
}

export function stillClock(): StillClock {
  let waiting: ((wallMs: number) => void) | null = null;
  let isHidden = false;
  const listeners = new Set<() => void>();
  return {
    requestFrame: (callback) => {
      waiting = callback;
      return 1;
    },
    cancelFrame: () => {
      waiting = null;
    },
    isHidden: () => isHidden,
    isCovered: () => false,
    onVisibilityChange: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    frame: (wallMs) => {
      const callback = waiting;
      waiting = null;
      callback?.(wallMs);
    },
    isWaiting: () => waiting !== null,
    hide: (hidden) => {
      isHidden = hidden;
      for (const listener of listeners) listener();
    },
  };
}

/** A player that shows a scenario of this text. */
export const playerOf = (text: string, clock: Clock = stillClock(), protocol = entry): PlayerStore =>
  createPlayer({ entries: [protocol], scenarios: [sourceOf('fixture', text)] }, clock);
