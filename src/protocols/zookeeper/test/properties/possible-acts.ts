import type { Act } from '../../../../engine/kernel/act';
import { entries } from '../../../../engine/kernel/agenda';
import type { Dice } from '../../../../engine/kernel/dice';
import { duration, type ProcessId } from '../../../../engine/kernel/ids';
import { inFlight } from '../../../../engine/kernel/intervene';
import type { World } from '../../../../engine/kernel/world';
import { placeOf, type Server } from '../../explain/ensemble';
import type { ZooKeeper, ZooKeeperConfig, ZooKeeperRequest } from '../../model/state';
import { drawQuorum } from './ensembles';

type ZooKeeperAct = Act<ZooKeeper>;
type Choice = readonly [weight: number, draw: () => ZooKeeperAct | null];

/**
 * Draws random acts that are possible now. Most concern the servers of the last step, because a fault in the middle of
 * an operation finds more bugs. It never wipes a voter's disk, because ZooKeeper does not promise to survive that. It
 * never duplicates a packet, because TCP does not.
 */
export function drawActs(
  dice: Dice,
  world: World<ZooKeeper>,
  config: ZooKeeperConfig,
  involved: readonly ProcessId[],
): readonly ZooKeeperAct[] {
  if (dice.isLucky(0.6)) return drawTakeover(dice, world, config);
  const choices = choicesIn(dice, world, involved);
  for (;;) {
    const act = dice.weighted(choices)();
    if (act !== null) return [act];
  }
}

/**
 * Lets other servers take over: a random quorum, or the one that knows least, because its servers were down or have
 * slow disks. A disk in every quorum must have the decisions of the last leader. A slow disk leaves time for the next
 * takeover before it has written.
 */
export function drawTakeover(
  dice: Dice,
  { processes }: World<ZooKeeper>,
  config: ZooKeeperConfig,
): readonly ZooKeeperAct[] {
  const isUp = ({ status }: Server): boolean => status === 'up' || status === 'paused';
  const ignorant = processes.filter((server) => !isUp(server) || server.disk.slowness > 1).map(({ id }) => id);
  const isHostile = dice.isLucky(0.6);
  const quorum = drawQuorum(dice, config, isHostile ? ignorant : []);
  const voters = isHostile ? quorum : config.voters.filter((id) => quorum.includes(id) || dice.isLucky(0.5));
  const next = [...voters, ...config.observers];
  // The old leader stops, or continues behind a cut. The next quorum restarts, or keeps its memory.
  const isCut = dice.isLucky(0.25);
  const restarts = dice.isLucky(isHostile ? 0.8 : 0.5);
  const stopped = processes.filter((server) => isUp(server) && (next.includes(server.id) ? restarts : !isCut));
  const started = processes.filter((server) => next.includes(server.id) && (restarts || !isUp(server)));
  const slow = dice.isLucky(0.6) ? dice.pick(voters) : null;
  const type = dice.pick(['crash', 'die'] as const);
  return [
    { type: 'heal', who: [] },
    ...(isCut ? [{ type: 'partition', groups: [next] } as const] : []),
    ...stopped.map(({ id }) => ({ type, process: id })),
    ...next.map((process) => ({ type: 'slowDisk', process, factor: process === slow ? 100 : 1 }) as const),
    ...started.map(({ id }) => ({ type: 'start', process: id }) as const),
  ];
}

function choicesIn(dice: Dice, world: World<ZooKeeper>, involved: readonly ProcessId[]): readonly Choice[] {
  const ids = world.processes.map(({ id }) => id);
  const where = (fits: (server: Server) => boolean): readonly ProcessId[] =>
    world.processes.filter(fits).map(({ id }) => id);
  const some = (from: readonly ProcessId[]): ProcessId | null => {
    const near = from.filter((id) => involved.includes(id));
    if (from.length === 0) return null;
    return near.length > 0 && dice.isLucky(0.7) ? dice.pick(near) : dice.pick(from);
  };
  const on = (from: readonly ProcessId[], act: (process: ProcessId) => ZooKeeperAct) => () => {
    const process = some(from);
    return process === null ? null : act(process);
  };
  const between = (act: (from: ProcessId, to: ProcessId) => ZooKeeperAct) => () => {
    const from = some(ids);
    const to = some(ids.filter((id) => id !== from));
    return from === null || to === null ? null : act(from, to);
  };
  const up = where(({ status }) => status === 'up');
  const running = where(({ status }) => status === 'up' || status === 'paused');
  const down = where(({ status }) => status === 'down' || status === 'dead');
  const serving = where((server) => server.status === 'up' && placeOf(server)?.phase === 'broadcast');
  const isCut = world.links.some((row) => row.some(({ cut }) => cut));
  const message = () => {
    const flying = inFlight(world);
    return flying.length === 0 ? null : dice.pick(flying).id;
  };
  const moving = () => {
    const flying = entries(world.agenda).filter(({ type }) => type === 'arrive');
    return flying.length === 0 ? null : dice.pick(flying).id;
  };
  return [
    [
      8,
      on(serving.length > 0 ? serving : up, (process) => ({
        type: 'request',
        process,
        request: drawRequest(dice, world),
      })),
    ],
    [6, on(running, (process) => ({ type: 'crash', process }))],
    [4, on(running, (process) => ({ type: 'die', process }))],
    [down.length > 0 ? 9 : 0, on(down, (process) => ({ type: 'start', process }))],
    [2, on(up, (process) => ({ type: 'pause', process }))],
    [
      4,
      on(
        where(({ status }) => status === 'paused'),
        (process) => ({ type: 'resume', process }),
      ),
    ],
    [3, () => ({ type: 'partition', groups: halves(dice, ids) })],
    [3, on(ids, (process) => ({ type: 'partition', groups: [[process]] }))],
    [3, between((from, to) => ({ type: 'cut', from, to, bothWays: dice.isLucky(0.7) }))],
    [isCut ? 6 : 0, () => ({ type: 'heal', who: [] })],
    [isCut ? 2 : 0, on(ids, (process) => ({ type: 'heal', who: [process] }))],
    [2, tampering(message, (id) => ({ type: 'drop', message: id }))],
    [2, tampering(moving, (id) => ({ type: 'deliverNow', message: id }))],
    [2, tampering(moving, (id) => ({ type: 'delay', message: id, by: dice.number(1, 400) * 1000 }))],
    [1, between((from, to) => ({ type: 'slowLink', from, to, factor: dice.pick([0.1, 5, 40]) }))],
    [1, between((from, to) => ({ type: 'loss', from, to, share: dice.pick([0, 0.1, 0.5]) }))],
    [2, on(ids, (process) => ({ type: 'slowDisk', process, factor: dice.pick([0.1, 1, 20, 100]) }))],
    [1, on(ids, (process) => ({ type: 'skew', process, factor: dice.pick([0.5, 1, 2]) }))],
    [3, () => drawTimer(dice, world, some(where((server) => timersOf(server).length > 0)))],
    [1, on(observersIn(world), (process) => ({ type: 'wipe', process }))],
  ];
}

const timersOf = (server: Server): readonly string[] => ('timers' in server ? Object.keys(server.timers) : []);

/** Makes a timer fire at any time, because ZooKeeper's safety must not depend on clocks. */
function drawTimer(dice: Dice, world: World<ZooKeeper>, process: ProcessId | null): ZooKeeperAct | null {
  const server = world.processes.find(({ id }) => id === process);
  if (process === null || server === undefined) return null;
  const timer = dice.pick(timersOf(server)) as ZooKeeper['timer'];
  return { type: 'timer', process, timer, after: duration(dice.pick([0, 0, 1, dice.number(1, 30_000)]) * 1000) };
}

const tampering =
  <T>(find: () => T | null, act: (message: T) => ZooKeeperAct) =>
  () => {
    const message = find();
    return message === null ? null : act(message);
  };

const observersIn = (world: World<ZooKeeper>): readonly ProcessId[] =>
  world.processes.filter((server) => 'state' in server && server.state.context.isObserver).map(({ id }) => id);

function halves(dice: Dice, ids: readonly ProcessId[]): readonly (readonly ProcessId[])[] {
  const one = ids.filter(() => dice.isLucky(0.5));
  return [one, ids.filter((id) => !one.includes(id))];
}

/** Only a few znodes, so that some requests conflict and fail. A failed request uses a zxid too. */
export function drawRequest(dice: Dice, { requests }: World<ZooKeeper>): ZooKeeperRequest {
  const path = `/${dice.pick(['a', 'b', 'c', 'a/x'])}`;
  const data = `v${requests.length}`;
  return dice.weighted<ZooKeeperRequest>([
    [6, { type: 'create', path, data }],
    [4, { type: 'setData', path, data, version: -1 }],
    [1, { type: 'setData', path, data, version: 0 }],
    [2, { type: 'delete', path, version: -1 }],
    [1, { type: 'getData', path }],
    [1, { type: 'createSession' }],
  ]);
}
