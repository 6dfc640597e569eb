// What a user can do to a run. Each move names the offers of the page that it takes, as `offers.tsx` finds them.
import { booted } from '../../../src/engine/contract/answers';
import { waitingMessages } from '../../../src/engine/kernel/by-hand';
import { inFlight } from '../../../src/engine/kernel/intervene';
import { rewind } from '../../../src/engine/kernel/run';
import { nameIn, processOf, sidesOf } from '../../../src/engine/kernel/world';
import { listPoints, loadCrashTable } from '../../../src/engine/runs/crash-points/list';
import { currentTrace, worldAtPlayhead } from '../../../src/engine/runs/selectors';
import { broadcastOf } from '../../../src/engine/story/broadcast';
import { addServer, removeServer } from '../../../src/state/page/change-members';
import { buttonsOf, pressButton } from '../../../src/state/player/acts/buttons';
import { keyActs } from '../../../src/state/player/acts/key-acts';
import { actAt, actOfMove, gapsIn } from '../../../src/ui/actions/hands/gaps';
import { verbsFor } from '../../../src/ui/actions/menu/acts';
import { goingOn } from '../../../src/ui/actions/menu/going-on';
import { cutItems, messageItems } from '../../../src/ui/actions/menu/menu-items';
import { clockItems, linkItems, peerItems, timerItems } from '../../../src/ui/actions/menu/process-items';
import { processOffers } from '../../../src/ui/actions/menu/process-offers';
import { measure } from '../../../src/ui/layout/measures';
import { rowOf } from '../../../src/ui/stage/row';

/** Makes a move with a random process and a random peer. Returns the offers with which it has changed the run. */
export async function makeMove(move, player, dice) {
  const { getState } = player;
  const used = [];
  const world = () => worldAtPlayhead(getState().life ?? getState());
  const { id } = dice.pick(world().processes);
  const peer = dice.pick(world().processes.filter((each) => each.id !== id)).id;
  const take = async (offers, deed) => {
    const before = getState().undoable;
    await deed(getState());
    if (getState().undoable !== before) used.push(...[offers].flat());
  };
  const [process, other] = [id, peer].map((each) => () => processOf(world(), each));
  await move({ player, getState, entry: getState().entry, dice, world, process, peer: other, take });
  return used;
}

export function stepOn(getState, steps) {
  for (let left = steps; left > 0; left--) getState().stepForward();
}

/** The same control can take its act back a little later. */
const perhapsTwice = (move) => async (hand) => {
  await move(hand);
  if (hand.dice.upTo(1) === 0) return;
  stepOn(hand.getState, hand.dice.upTo(20));
  await move(hand);
};

/** Chooses an item of a menu, with its usual amount or a larger one. `way` are the buttons that lead to that menu. */
async function choose({ dice, take }, items, ...way) {
  const item = dice.pick(items.filter(({ actFor }) => actFor !== null));
  if (item === undefined) return;
  const { value = 0, most = 0 } = item.amount ?? {};
  const act = item.actFor(Math.min(most, dice.pick([value, 4 * value + 1])));
  await take([...way, item.id], (state) => state.act(act));
}

const menuOf = ({ entry, world, process }, isWorkbench = false) =>
  processOffers(process(), world(), { entry, isWorkbench, timerName: String });

const fromMenu = (itemsOf, ...way) => perhapsTwice((hand) => choose(hand, itemsOf(hand), 'verb-more', ...way));

const press = ({ take }, id) => take(`act-${id}`, (state) => pressButton(state, id));
const pressAny = perhapsTwice((hand) => press(hand, hand.dice.pick(buttonsOf(hand.getState())).id));

async function playPoint({ entry, world, dice, take }) {
  const table = await loadCrashTable(entry);
  const point = table && dice.pick(['leader', 'follower'].flatMap((role) => listPoints(table, world(), role)));
  if (!point) return;
  await take('point', (state) => state.playPoint(point.id));
  if (dice.upTo(2) === 0) await take('retry-point', (state) => state.tryPointAgain(point.id));
}

function chooseVerb({ entry, world, process, dice, take }) {
  const { id, deed, form } = dice.pick(verbsFor(process(), world(), entry));
  const deeds = form?.commands(form.fields.map(({ initial = '' }) => initial)) ?? [deed];
  return take(`verb-${id}`, (state) =>
    deeds.every((each) => (typeof each === 'string' ? state.command(each) : state.act(each))),
  );
}

async function pauseOrCutPower(hand) {
  await choose(hand, menuOf(hand).life);
  if (hand.dice.upTo(1) === 0) return;
  stepOn(hand.getState, hand.dice.upTo(20));
  await chooseVerb(hand);
}

function moveAway(hand) {
  const { move } = menuOf(hand);
  return move && hand.take(move.id, (state) => state.act(move.acts));
}

async function forget(hand) {
  const loss = hand.dice.pick(menuOf(hand).losses);
  if (loss !== undefined) await hand.take(['forget', `forget-${loss.what}`], (state) => state.act(loss.acts));
}

async function chooseOwnItem({ player, entry, world, process, dice, take }) {
  const verb = dice.pick(entry.story.moreVerbs(process(), world()));
  if (verb === undefined) return;
  const { says, command, removes } = verb;
  await take(says.id, (state) => (removes ? removeServer(player, command, removes) : state.command(command)));
}

async function replaceServer({ player, getState, entry, world, process, dice, take }) {
  const removal = entry.story.moreVerbs(process(), world()).find(({ removes }) => removes);
  if (removal) await take(removal.says.id, () => removeServer(player, removal.command, removal.removes));
  if (dice.upTo(1) === 0) getState().toEnd();
  await take('add-server', () => addServer(player));
}

/** Stops servers until the menu offers to go on without them. Sometimes they return. */
async function goOnAlone({ getState, entry, world, dice, take }) {
  const offered = () => goingOn(world(), entry);
  const stopped = [];
  for (let left = world().processes.length; left > 0 && offered() === null; left--) {
    const victim = dice.pick(world().processes.filter(({ status }) => status === 'up'));
    if (victim !== undefined && getState().act({ type: 'crash', process: victim.id })) stopped.push(victim.id);
  }
  if (offered()?.refusal !== null) return;
  await take('goOn', (state) => state.act(offered().acts));
  if (stopped.length === 0 || dice.upTo(1) === 0) return;
  getState().toEnd();
  if (dice.upTo(1) === 0) getState().act({ type: 'partition', groups: [stopped] });
  getState().act(stopped.map((process) => ({ type: 'start', process })));
}

async function chooseForMessage(hand) {
  await press(hand, 'write');
  stepOn(hand.getState, hand.dice.upTo(6));
  const packet = hand.dice.pick(inFlight(hand.world()));
  if (packet !== undefined) await choose(hand, messageItems(packet, false));
}

async function playByHand(hand) {
  const { getState, entry, world, dice, take } = hand;
  await take('key-byHand', (state) => state.actByKey('byHand'));
  await press(hand, 'write');
  for (let left = dice.upTo(4); left > 0; left--) {
    getState().toEnd();
    const message = dice.pick(waitingMessages(world()));
    if (message === undefined || dice.upTo(3) === 0) await choose(hand, menuOf(hand).timers);
    else if (dice.upTo(1) === 0) await choose(hand, messageItems(message, false));
    else {
      const acts = broadcastOf(message, world(), entry.story).map(({ id }) => ({ type: 'deliverNow', message: id }));
      if (acts.length > 0) await take('deliverAll', (state) => state.act(acts));
    }
  }
  getState().act({ type: 'byHand', isOn: false });
}

function pressKey({ getState, process, dice, take }) {
  const key = dice.pick(Object.keys(keyActs).filter((each) => each !== 'byHand'));
  getState().select({ type: 'process', id: process().id });
  return take(`key-${key}`, (state) => {
    state.actByKey(key);
    state.select(null);
  });
}

const laptop = measure({ width: 1440, height: 900 }, false);

/** Cuts between two cards. Then it can heal a cut, or drag a card across one. */
async function cutWithScissors(hand) {
  const { getState, world, process, dice, take } = hand;
  const row = () => {
    const sides = sidesOf(world());
    const seats = world().processes.map(({ id }, i) => ({ id, group: '', side: sides[i], hasDisk: true }));
    return rowOf(seats, laptop, false);
  };
  const snip = () => take('scissors', (state) => state.act(actAt(row(), dice.pick(gapsIn(row())))));
  const drag = () => {
    const act = actOfMove(row(), process().id, dice.upTo(row().cuts.length));
    return act && take('drag', (state) => state.act(act));
  };
  await snip();
  stepOn(getState, dice.upTo(20));
  await dice.pick([snip, drag, drag, () => choose(hand, cutItems), () => {}])();
}

function splitByForm({ world, dice, take }) {
  const sides = world().processes.map(() => dice.upTo(2));
  const names = world().setup.processes.map(({ name }) => name);
  const groups = [...new Set(sides)].map((side) => names.filter((_, i) => sides[i] === side).join(' '));
  return groups.length > 1 && take('split', (state) => state.command(`partition ${groups.join(' / ')}`));
}

function sendRequest({ entry, world, process, dice, take }) {
  const { example } = dice.pick(entry.dialect.requests);
  return take('request-form', (state) => state.command(`${nameIn(world(), process().id)} ${example}`));
}

export async function addClient({ getState, world, dice, take }) {
  const server = dice.pick(world().processes.filter(({ kind }) => kind !== 'client'));
  await take('add-client', (state) => state.addClient(dice.pick([undefined, server.id])));
  getState().toEnd();
}

function callClient({ dice, take }) {
  const call = dice.pick(['ls /', 'get -w /hello', 'create -e /mine', 'set /hello again']);
  return take('call', (state) => state.callClient({ line: call, call, server: null }));
}

async function editZnode({ entry, world, dice, take }) {
  const change = { verb: dice.pick(['create', 'set', 'delete']), path: dice.pick(['/hello', '/other']), data: 'x' };
  const request = (await entry.znodes()).requestFor(change);
  const server = dice.pick(world().processes.filter(({ kind }) => kind !== 'client'));
  await take('edit-znode', (state) => state.act({ type: 'request', process: server.id, request }));
}

async function playAnswer({ getState, entry, dice, take }) {
  const { world } = booted(rewind(currentTrace(getState()), getState().step)).head;
  const { topics } = (await entry.answers()).ask(world);
  const finding = dice.pick(topics.flatMap(({ findings }) => findings).filter(({ show }) => show));
  if (finding) await take('answer', (state) => state.demonstrate((past) => finding.show(booted(past)), 'answer'));
}

/** A move that is listed twice is twice as likely. */
export const movesFor = ({ protocol, story, dialect, clients, znodes, answers }) => [
  pressAny,
  pressAny,
  (hand) => press(hand, 'kill'),
  (hand) => press(hand, 'write'),
  playPoint,
  perhapsTwice(chooseVerb),
  perhapsTwice(pressKey),
  perhapsTwice(moveAway),
  pauseOrCutPower,
  fromMenu((hand) => menuOf(hand, hand.dice.upTo(1) === 0).disk),
  fromMenu(({ process }) => [...clockItems(process()), ...timerItems(process(), String).slice(0, 1)]),
  fromMenu(({ world, process, peer }) => linkItems(world(), process(), peer())),
  fromMenu(({ world, process }) => peerItems(world(), process()), 'links'),
  forget,
  chooseForMessage,
  chooseForMessage,
  playByHand,
  cutWithScissors,
  splitByForm,
  ...(dialect.requests.length > 0 ? [sendRequest] : []),
  ...(story.moreVerbs ? [chooseOwnItem] : []),
  ...(story.members ? [replaceServer] : []),
  ...(protocol.withVoters ? [goOnAlone] : []),
  ...(clients ? [addClient, callClient] : []),
  ...(znodes ? [editZnode] : []),
  ...(answers ? [playAnswer] : []),
];
