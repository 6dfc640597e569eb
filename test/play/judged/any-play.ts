// Plays as a user can, through the functions behind the page's own buttons, menus and sliders.
import { entries } from '../../../src/cli/entries';
import { losses, networkOf, presets } from '../../../src/engine/runs/network';
import { clusterOf, resizedCluster } from '../../../src/engine/runs/resized-cluster';
import { createPlayer } from '../../../src/state/player/create-player';
import { keepAlive } from '../../../src/state/player/playback/keep-alive';
import { stillClock } from '../../../src/state/player/player-fixture';
import { slidersOf } from '../../../src/ui/views/network/sliders';
import { randomNumbers } from '../random-presses';
import { addClient, makeMove, movesFor, stepOn } from './moves';

/** A new cluster of a tab's run, on a random network, after one to four random moves. The playhead is at the end of its story. */
export async function anyPlay(tabRun, seed) {
  const dice = diceOf(tabRun.id, seed);
  const player = playerAtEnd(anyCluster(tabRun, dice));
  const { getState } = player;
  // A late client changes the story of every move that follows.
  if (getState().entry.clients !== undefined && dice.upTo(2) === 0) await makeMove(addClient, player, dice);
  for (let left = 1 + dice.upTo(3); left > 0; left--) {
    await makeMove(dice.pick(movesFor(getState().entry)), player, dice);
    if (dice.upTo(1) === 0) getState().toEnd();
    else stepOn(getState, dice.upTo(20));
  }
  getState().toEnd();
  return player;
}

export function diceOf(name, seed) {
  const upTo = randomNumbers(name, seed);
  return { upTo, pick: (choices) => choices[upTo(choices.length - 1)] };
}

/** As Play shows a scenario at the end of its story. */
export function playerAtEnd(source) {
  const player = createPlayer({ entries, scenarios: [source] }, stillClock(), { isWorkbench: false });
  keepAlive(player, { isLive: true });
  player.getState().play();
  player.getState().toEnd();
  return player;
}

function anyCluster(tabRun, dice) {
  const first = clusterOf(tabRun, entries);
  const fewest = first.entry.sizing.sizeOf?.(first.setup).of === 'servers' ? 2 : 3;
  let source = resizedCluster(first, { count: dice.pick([fewest, 3, 4, 5]) });
  for (let left = 1 + dice.upTo(2); left > 0; left--) {
    const cluster = clusterOf(source, entries);
    const network = dice.pick(networkChanges)(cluster, networkOf(cluster), dice);
    source = resizedCluster(cluster, { network });
  }
  return source;
}

function moveSlider(cluster, network, dice) {
  const sliders = slidersOf(cluster, network);
  // The latency is the first slider, and the one that most users move.
  const slider = dice.pick([sliders[0], dice.pick(sliders)]);
  const { value, limits, isRange, group } = slider;
  const factor = dice.pick(group === 'hardware' ? [5, 20, 50, 100, 250] : [0.1, 0.3, 0.7, 3]);
  const within = (number) => Math.min(limits.to, Math.max(limits.from, 1, Math.round(number)));
  // Messages of a minute would let one process repeat its question thousands of times.
  const low = within(group === 'hardware' ? Math.min(600, value[0] * factor) : value[0] * factor);
  const ends = [low, isRange ? within(low * dice.pick([1, 1.2, 2, 5])) : low];
  return slider.conflict(ends) === null ? slider.withValue(ends) : {};
}

const networkChanges = [
  moveSlider,
  moveSlider,
  (_cluster, _network, dice) => ({ preset: dice.pick(presets) }),
  (_cluster, _network, dice) => ({ loss: dice.pick([...losses, losses.at(-1)]) }),
  ({ entry }, { heartbeatsWait }) => (entry.sizing.times.diskSwitch ? { heartbeatsWait: !heartbeatsWait } : {}),
];
