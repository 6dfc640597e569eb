import type { Story } from '../../../engine/contract/story';
import { duration, milliseconds, type ProcessId } from '../../../engine/kernel/ids';
import { runLimits } from '../../../engine/kernel/limits';
import { lossesOf } from '../../../engine/kernel/losses';
import type { Protocol, ProtocolTypes } from '../../../engine/kernel/protocol';
import { isFar } from '../../../engine/kernel/timing-changes';
import { isRunning, type Link, nameIn, type Process, positionOf, type Range } from '../../../engine/kernel/world';
import type { AnyWorld } from '../../../engine/runs/any-trace';
import { type Amount, type AnyAct, item, type MenuItem, plain, span } from './menu-items';

type AnyProcess = Process<ProtocolTypes>;

const slower: Amount = { value: 10, least: runLimits.factor.from, most: runLimits.factor.to, unit: '×' };
const share: Amount = { value: 20, least: 0, most: 99.9, unit: '%' };

/** The rarer ways to stop a process. Resume and Restart are among the verbs of its card. */
export const lifeItems = ({ id: process, status }: AnyProcess): readonly MenuItem[] => [
  ...(status === 'up' ? [plain('pause', { type: 'pause', process })] : []),
  ...(status === 'up' || status === 'paused' ? [plain('die', { type: 'die', process })] : []),
];

export const diskItems = ({ id: process, disk }: AnyProcess): readonly MenuItem[] => [
  disk.slowness === 1
    ? item('slowerDisk', (factor) => ({ type: 'slowDisk', process, factor }), slower)
    : plain('usualDisk', { type: 'slowDisk', process, factor: 1 }),
  plain('wipe', { type: 'wipe', process }),
];

/** The same without a number to type. The fastest write then lasts half as long again as the others wait for a leader. */
export function plainDiskItems(
  process: AnyProcess,
  world: AnyWorld,
  { buttons }: Story<ProtocolTypes>,
): readonly MenuItem[] {
  const needed = Math.ceil((1.5 * (buttons?.longestWait?.(world) ?? 0)) / Math.max(1, world.setup.timing.disk[0]));
  const factor = Math.min(slower.most, Math.max(slower.value, needed));
  return diskItems(process).map(({ id, actFor }) => item(id, actFor && (() => actFor(factor))));
}

/** For each value that the disk of a process can lose: the acts that restart it without that value. */
export const forgetActs = (
  { id: process, kind }: AnyProcess,
  protocol: Protocol<ProtocolTypes>,
): readonly { readonly what: string; readonly acts: readonly AnyAct[] }[] =>
  lossesOf(protocol, kind).map(([what]) => ({
    what,
    acts: [
      { type: 'forget', process, what },
      { type: 'start', process },
    ],
  }));

/** With a larger factor, the first late heartbeat would start an election in Raft. */
const farFactor = 8;
const leastFar = milliseconds(10);

/** Moves a process far away from all others, or back. Its links to those that stay far away remain slow. */
export function moveActs(
  world: AnyWorld,
  from: ProcessId,
): { readonly id: 'moveFar' | 'moveBack'; readonly acts: readonly AnyAct[] } {
  const { latency } = world.setup.timing;
  const others = world.processes.map(({ id }) => id).filter((id) => id !== from);
  const setting = (range: Range, ids: readonly ProcessId[]): readonly AnyAct[] =>
    ids.map((to) => ({ type: 'latency', from, to, range }));
  const far = duration(Math.max(leastFar, farFactor * latency[1]));
  if (!isFar(world, from)) return { id: 'moveFar', acts: setting([far, far], others) };
  const near = others.filter((id) => !isFar(world, id));
  return { id: 'moveBack', acts: setting(latency, near.length > 0 ? near : others) };
}

export const clockItems = ({ id: process, skew }: AnyProcess): readonly MenuItem[] => [
  skew === 1
    ? item('slowerClock', (factor) => ({ type: 'skew', process, factor }), { ...slower, value: 2 })
    : plain('usualClock', { type: 'skew', process, factor: 1 }),
];

const timersOf = (process: AnyProcess): readonly string[] => Object.keys(isRunning(process) ? process.timers : {});

/** Zero milliseconds fires a timer now. */
export const timerItems = (process: AnyProcess, textOf: (timer: string) => string): readonly MenuItem[] =>
  timersOf(process).map((timer) =>
    item('timer', (ms) => ({ type: 'timer', process: process.id, timer, after: milliseconds(ms) }), span, {
      timer: textOf(timer),
    }),
  );

/** In a run by hand, the user fires each timer. */
export const firingItems = (
  process: AnyProcess,
  textOf: (timer: string) => string,
  except?: string,
): readonly MenuItem[] =>
  timersOf(process)
    .filter((timer) => timer !== except)
    .map((timer) =>
      plain('fire', { type: 'timer', process: process.id, timer, after: milliseconds(0) }, { timer: textOf(timer) }),
    );

/** What can happen between two processes. */
export function linkItems(world: AnyWorld, { id: from }: AnyProcess, { id: to }: AnyProcess): readonly MenuItem[] {
  const [i, j] = [positionOf(world, from), positionOf(world, to)];
  const [there, back] = [world.links[i]?.[j], world.links[j]?.[i]];
  if (there === undefined || back === undefined) return [];
  const has = (isSo: (link: Link<ProtocolTypes>) => boolean): boolean => isSo(there) || isSo(back);
  const oneWay = (a: typeof from, b: typeof to): MenuItem =>
    plain(
      'cutOneWay',
      { type: 'cut', from: a, to: b, bothWays: false },
      { from: nameIn(world, a), to: nameIn(world, b) },
    );
  return [
    ...(there.cut && back.cut ? [] : [plain('cut', { type: 'cut', from, to, bothWays: true })]),
    ...(there.cut ? [] : [oneWay(from, to)]),
    ...(back.cut ? [] : [oneWay(to, from)]),
    ...(has(({ cut }) => cut) ? [plain('healLink', { type: 'heal', who: [from, to] })] : []),
    has(({ slowness }) => slowness !== 1)
      ? plain('usualLink', { type: 'slowLink', from, to, factor: 1 })
      : item('slowerLink', (factor) => ({ type: 'slowLink', from, to, factor }), slower),
    has(({ loss }) => loss > 0)
      ? plain('loseNothing', { type: 'loss', from, to, share: 0 })
      : item('loseShare', (percent) => ({ type: 'loss', from, to, share: Number((percent / 100).toFixed(8)) }), share),
  ];
}

/** For each other process: cut the link to it, or heal that link. */
export function peerItems(world: AnyWorld, { id: from }: AnyProcess): readonly MenuItem[] {
  const own = positionOf(world, from);
  return world.processes.flatMap(({ id: to }, i) => {
    if (i === own) return [];
    const values = { to: nameIn(world, to) };
    return world.links[own]?.[i]?.cut || world.links[i]?.[own]?.cut
      ? plain('healTo', { type: 'heal', who: [from, to] }, values)
      : plain('cutTo', { type: 'cut', from, to, bothWays: true }, values);
  });
}
