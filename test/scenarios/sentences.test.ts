import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { entries } from '../../src/cli/entries';
import { shippedScenarios } from '../../src/cli/shipped';
import { toArray } from '../../src/kernel/vector';
import { keyMoments, linesOf } from '../../src/pictures/key-moments';
import { createPlayer } from '../../src/player/create-player';
import type { PlayerStore } from '../../src/player/player';
import { stillClock } from '../../src/player/player-fixture';
import { currentTrace } from '../../src/player/selectors';
import { sourceOf } from '../../src/player/source-fixture';
import { currentScene, toldRun } from '../../src/player/told-run';
import { walkOver } from '../../src/player/walk';
import type { Scene } from '../../src/story/telling';

const scenarios = shippedScenarios().map(({ id, path }) => sourceOf(id, readFileSync(path, 'utf8')));
const playerOf = (scenario: string): PlayerStore =>
  createPlayer({ entries, scenarios }, stillClock(), { scenario, isWorkbench: false });

/** The sentences from here on, until a move changes nothing. */
function visited(player: PlayerStore, move: () => void): readonly unknown[] {
  const seen = [currentScene(player.getState())];
  for (let before = -1; before !== player.getState().playhead; ) {
    before = player.getState().playhead;
    move();
    seen.push(currentScene(player.getState()));
  }
  // The first move may go to the beginning of the same sentence.
  return seen.filter((scene, i) => scene !== seen[i - 1]);
}

describe('the sentences of the shipped scenarios', () => {
  // One test, because most of its time goes into the runs.
  it.each(scenarios)('can all be visited in $id, and its handout has every key one', ({ id }) => {
    const player = playerOf(id);
    const { play, pause, toStart, toEnd, nextScene, previousScene } = player.getState();
    // This computes the run to the end of its story.
    play();
    pause();
    const walk = walkOver(player, () => true);
    const scenes = toArray(toldRun(player.getState()).telling.scenes);
    // Positions make a short message if this fails.
    const places = (seen: readonly unknown[]): readonly number[] => seen.map((scene) => scenes.indexOf(scene as Scene));
    const all = places(scenes);
    for (const [next, previous] of [
      [nextScene, previousScene],
      [walk.on, walk.back],
    ] as const) {
      toEnd();
      expect(places(visited(player, previous))).toEqual(all.toReversed());
      toStart();
      expect(places(visited(player, next))).toEqual(all);
    }
    const trace = currentTrace(player.getState());
    const moments = keyMoments(toldRun(player.getState()), trace, { from: 0, to: trace.steps.length - 1 });
    const lines = linesOf({ run: toldRun(player.getState()), trace, entry: player.getState().entry, title: '' });
    const printed = lines.map(({ says }) => says.id);
    expect(moments.length).toBeLessThanOrEqual(6);
    expect(printed).toEqual(
      expect.arrayContaining(scenes.filter(({ claim }) => claim.isKey).map(({ claim }) => claim.says.id)),
    );
  });
});
