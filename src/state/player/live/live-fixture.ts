import type { ProtocolEntry } from '../../../engine/contract/entry';
import type { Player, PlayerStore } from '../contract';
import { keepAlive, type LifeOptions } from '../playback/keep-alive';
import { playerOf, type StillClock, stillClock } from '../player-fixture';
import { atViewPosition } from '../position';

export interface LiveCluster {
  readonly player: PlayerStore;
  readonly clock: StillClock;
  get(): Player;
  /** Lets wall time pass, but only until the watched state is as wanted. Returns the seconds that have passed. */
  watch(seconds: number, isWanted?: (state: Player) => boolean): Promise<number>;
  /** Takes the stage off the page. */
  leave(): void;
}

const frameMs = 100;

/** A scenario under Play, paused at the end of its story. */
export function liveCluster(text: string, entry?: ProtocolEntry, options: LifeOptions = {}): LiveCluster {
  const clock = stillClock();
  const player = playerOf(text, clock, entry);
  const get = player.getState;
  get().setManner({ isWorkbench: false });
  const leave = keepAlive(player, { isLive: true, ...options });
  get().play();
  get().toEnd();
  let wallMs = 0;
  const watch: LiveCluster['watch'] = async (seconds, isWanted) => {
    const start = wallMs;
    while (wallMs < start + seconds * 1000 && !isWanted?.(atViewPosition(get()))) {
      wallMs += frameMs;
      clock.frame(wallMs);
      await Promise.resolve();
    }
    return (wallMs - start) / 1000;
  };
  return { player, clock, get, watch, leave };
}
