import assert from 'node:assert/strict';
import type { ProtocolTypes } from '../../src/engine/kernel/protocol';
import { advance, between, seeded } from '../../src/engine/kernel/random';
import { toArray } from '../../src/engine/kernel/vector';
import { currentTrace } from '../../src/engine/runs/selectors';
import type { Play } from '../../src/protocols/shared/test/play';
import { buttonsOf, pressButton } from '../../src/state/player/acts/buttons';
import type { PlayerState, PlayerStore } from '../../src/state/player/contract';
import type { Clock } from '../../src/state/player/playback/playback';
import { stillClock } from '../../src/state/player/player-fixture';
import { atViewPosition } from '../../src/state/player/position';
import { narrationOf } from '../../src/state/player/story/narration-of';
import { toldRun } from '../../src/state/player/story/told-run';
import { clusterOf } from './cluster';

/** Between two presses, the user watches for a while, or steps into the middle of what happens. */
export async function afterRandomPresses(
  setup: string,
  seed: number,
  { explainsEveryStep = false, playsPoints = true } = {},
): Promise<PlayerStore> {
  const clock = stillClock();
  const player = seededCluster(setup, seed, clock);
  player.setState({ explainsEveryStep });
  if (!playsPoints) player.setState(({ entry }) => ({ entry: { ...entry, crashPoints: undefined } }));
  const { getState } = player;
  const upTo = randomNumbers(setup, seed);
  let wallMs = 0;
  let writes = 0;
  for (let presses = 2 + upTo(8); presses > 0; presses--) {
    const { id, effect } = buttonsOf(getState())[upTo(3)];
    assert.equal(
      pressButton(getState(), id),
      ['acts', 'command', 'point'].includes(effect.type),
      `seed ${seed}: ${id}`,
    );
    if (effect.type === 'command') writes++;
    // A crash point has a request of its own, and can go back to before others.
    if (effect.type === 'point')
      writes = 1 + (effect.reached.start.isReplay ? effect.reached.start.trace.head.world.requests.length : writes);
    if (upTo(2) === 0) for (let steps = upTo(20); steps > 0; steps--) getState().stepForward();
    else
      for (let frames = upTo(25) ** 2; frames > 0; frames--) {
        wallMs += 100;
        clock.frame(wallMs);
        // After its story, the cluster goes on in a microtask.
        await Promise.resolve();
      }
  }
  const requests = toArray(currentTrace(getState()).interventions).filter(({ act }) => act.type === 'request');
  assert.equal(requests.length, writes, `seed ${seed}: only the user makes requests`);
  return player;
}

/** The run and its story as End would show them. The playhead does not move. */
export function playOf(state: PlayerState): Play<ProtocolTypes> {
  const shown = { ...atViewPosition(state), partlyTold: null };
  return {
    trace: currentTrace(shown),
    scenes: toArray(toldRun(shown).telling.scenes),
    keys: narrationOf(shown).quick().keys,
  };
}

export function seededCluster(setup: string, seed: number, clock?: Clock): PlayerStore {
  // A client that joins a running cluster has another story than one that was there from the start.
  const joins = setup.includes('C1: {start: later') ? 'start C1' : '';
  return clusterOf(`${setup}; seed: ${seed}`, joins, clock);
}

/** Each call returns a whole number from 0 to `most`. */
export function randomNumbers(setup: string, seed: number): (most: number) => number {
  let random = seeded(seed, setup);
  return (most) => {
    random = advance(random);
    return between(random, 0, most);
  };
}
