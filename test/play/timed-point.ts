import assert from 'node:assert/strict';
import type { KeyScene } from '../../src/engine/narration/key-scenes';
import { listPoints, loadCrashTable } from '../../src/engine/runs/crash-points/list';
import { worldAtPlayhead } from '../../src/engine/runs/selectors';
import { lengthOf, secondAt } from '../../src/engine/story/reading';
import type { Player, PlayerStore } from '../../src/state/player/contract';
import { narrationOf } from '../../src/state/player/story/narration-of';

export interface TimedPoint {
  readonly id: string;
  /** At the end of the story. */
  readonly state: Player;
  /** From the request on. */
  readonly keys: readonly KeyScene[];
  /** From the click to the last sentence, on the player's clock. */
  readonly seconds: number;
}

export async function timedPoint({ getState }: PlayerStore, id: string): Promise<TimedPoint> {
  assert(await getState().playPoint(id), `the request gets to ${id}`);
  const from = getState().playhead;
  getState().toEnd();
  const { keys, reading } = narrationOf(getState()).quick();
  const seconds = lengthOf(reading) - secondAt(reading, from);
  return { id, state: getState(), keys: keys.filter(({ at }) => at >= from), seconds };
}

/** Plays each point of a cluster as the user's first one, and then again. */
export async function timedPoints(player: PlayerStore): Promise<Record<'first' | 'later', readonly TimedPoint[]>> {
  const idle = player.getState();
  const [first, later]: TimedPoint[][] = [[], []];
  for (const { id } of listPoints(await loadCrashTable(idle.entry), worldAtPlayhead(idle))) {
    player.setState(idle);
    first.push(await timedPoint(player, id));
    later.push(await timedPoint(player, id));
  }
  return { first, later };
}
