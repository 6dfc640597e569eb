// Plays as a user can, through the functions behind the page's own buttons, menus and sliders.
import { entries } from '../../../src/cli/entries';
import { inFlight } from '../../../src/engine/kernel/intervene';
import { listPoints, loadCrashTable } from '../../../src/engine/runs/crash-points/list';
import { losses, networkOf, presets } from '../../../src/engine/runs/network';
import { clusterOf, resizedCluster } from '../../../src/engine/runs/resized-cluster';
import { worldAtPlayhead } from '../../../src/engine/runs/selectors';
import { addServer, removeServer } from '../../../src/state/page/change-members';
import { buttonsOf, pressButton } from '../../../src/state/player/acts/buttons';
import { createPlayer } from '../../../src/state/player/create-player';
import { keepAlive } from '../../../src/state/player/playback/keep-alive';
import { stillClock } from '../../../src/state/player/player-fixture';
import { verbsFor } from '../../../src/ui/actions/menu/acts';
import { goingOn } from '../../../src/ui/actions/menu/going-on';
import { messageItems } from '../../../src/ui/actions/menu/menu-items';
import {
  clockItems,
  diskItems,
  forgetActs,
  lifeItems,
  linkItems,
  moveActs,
  plainDiskItems,
  timerItems,
} from '../../../src/ui/actions/menu/process-items';
import { slidersOf } from '../../../src/ui/views/network/sliders';
import { randomNumbers } from '../random-presses';

/** A new cluster of a tab's run, on a random network, after one to four random moves. The playhead is at the end of its story. */
export async function anyPlay(tabRun, seed) {
  const upTo = randomNumbers(tabRun.id, seed);
  const dice = { upTo, pick: (choices) => choices[upTo(choices.length - 1)] };
  const source = anyCluster(tabRun, dice);
  const player = createPlayer({ entries, scenarios: [source] }, stillClock(), { isWorkbench: false });
  const { getState } = player;
  keepAlive(player, { isLive: true });
  getState().play();
  getState().toEnd();
  for (let left = 1 + upTo(3); left > 0; left--) {
    const state = getState();
    const world = worldAtPlayhead(state.life ?? state);
    const possible = moves
      .filter((move) => move !== goOnAlone || state.entry.protocol.withVoters !== undefined)
      .filter((move) => move !== replaceServer || state.entry.story.members !== undefined);
    await dice.pick(possible)({ player, getState, state, world, process: dice.pick(world.processes), dice });
    if (upTo(1) === 0) getState().toEnd();
    else stepOn(getState, upTo(20));
  }
  getState().toEnd();
  return player;
}

function stepOn(getState, steps) {
  for (let left = steps; left > 0; left--) getState().stepForward();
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

/** Chooses an item of a menu, with its usual amount or a larger one. */
function choose({ state, dice }, items) {
  const item = dice.pick(items.filter(({ actFor }) => actFor !== null));
  if (item === undefined) return;
  const { value = 0, most = 0 } = item.amount ?? {};
  state.act(item.actFor(Math.min(most, dice.pick([value, 4 * value + 1]))));
}

const pressAny = ({ state, dice }) => pressButton(state, dice.pick(buttonsOf(state)).id);

function chooseForMessage({ getState, dice }) {
  pressButton(getState(), 'write');
  stepOn(getState, dice.upTo(6));
  const packet = dice.pick(inFlight(worldAtPlayhead(getState())));
  if (packet !== undefined) choose({ state: getState(), dice }, messageItems(packet, false));
}

/** Stops servers until the menu offers to go on without them. Sometimes they return. */
function goOnAlone({ getState, state, world, dice }) {
  const offered = () => goingOn(worldAtPlayhead(getState()), state.entry);
  const stopped = [];
  for (let left = world.processes.length; left > 0 && offered() === null; left--) {
    const victim = dice.pick(worldAtPlayhead(getState()).processes.filter(({ status }) => status === 'up'));
    if (victim !== undefined && getState().act({ type: 'crash', process: victim.id })) stopped.push(victim.id);
  }
  if (offered()?.refusal !== null) return;
  getState().act(offered().acts);
  if (stopped.length === 0 || dice.upTo(1) === 0) return;
  getState().toEnd();
  if (dice.upTo(1) === 0) getState().act({ type: 'partition', groups: [stopped] });
  getState().act(stopped.map((process) => ({ type: 'start', process })));
}

function replaceServer({ player, state, world, process, dice }) {
  const removal = state.entry.story.moreVerbs(process, world).find(({ removes }) => removes);
  if (removal) removeServer(player, removal.command, removal.removes);
  if (dice.upTo(1) === 0) player.getState().toEnd();
  addServer(player);
}

/** A new kind of act needs a move here. */
const moves = [
  pressAny,
  pressAny,
  ({ state }) => pressButton(state, 'kill'),
  ({ state }) => pressButton(state, 'write'),
  async ({ state, world, dice }) => {
    const table = await loadCrashTable(state.entry);
    const point = table && dice.pick(['leader', 'follower'].flatMap((role) => listPoints(table, world, role)));
    if (point) await state.playPoint(point.id);
  },
  ({ state, world, process, dice }) => {
    const { deed } = dice.pick(verbsFor(process, world, state.entry));
    return typeof deed === 'string' ? state.command(deed) : state.act(deed);
  },
  ({ state, world, process }) => state.act(moveActs(world, process.id).acts),
  ({ getState, process, dice }) => {
    // The same menu can undo its act a little later.
    for (let left = 1 + dice.upTo(1); left > 0; left--) {
      const now = worldAtPlayhead(getState()).processes.find(({ id }) => id === process.id);
      choose({ state: getState(), dice }, lifeItems(now));
      stepOn(getState, dice.upTo(20));
    }
  },
  (move) =>
    choose(move, [...diskItems(move.process), ...plainDiskItems(move.process, move.world, move.state.entry.story)]),
  (move) => choose(move, [...clockItems(move.process), ...timerItems(move.process, String).slice(0, 1)]),
  (move) => {
    const peer = move.dice.pick(move.world.processes.filter((each) => each !== move.process));
    choose(move, linkItems(move.world, move.process, peer));
  },
  ({ state, process, dice }) => {
    const loss = dice.pick(forgetActs(process, state.entry.protocol));
    if (loss !== undefined) state.act(loss.acts);
  },
  goOnAlone,
  replaceServer,
  chooseForMessage,
  chooseForMessage,
  ({ getState }) => {
    getState().act({ type: 'byHand', isOn: true });
    pressButton(getState(), 'write');
    getState().act({ type: 'byHand', isOn: false });
  },
];
