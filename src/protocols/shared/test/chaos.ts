import type { Act } from '../../../engine/kernel/act';
import type { Dice } from '../../../engine/kernel/dice';
import { duration, instant, type ProcessId } from '../../../engine/kernel/ids';
import { inFlight } from '../../../engine/kernel/intervene';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { advanceTo, intervene } from '../../../engine/kernel/run';
import type { Trace } from '../../../engine/kernel/trace';

/** Goes on for a number of milliseconds. */
export const run = <P extends ProtocolTypes>(trace: Trace<P>, span: number): Trace<P> =>
  advanceTo(trace, instant(trace.head.world.now + span * 1000));

/** Carries out an act if it is possible now. */
export function tryAct<P extends ProtocolTypes>(trace: Trace<P>, act: Act<P> | null): Trace<P> {
  const done = act === null ? null : intervene(trace, act);
  return done?.ok ? done.trace : trace;
}

/** Any fault of a protocol without connections. `timer` can fire at any time. */
export function drawFault<P extends ProtocolTypes>(
  dice: Dice,
  { setup, head: { world } }: Trace<P>,
  timer: P['timer'],
): Act<P> | null {
  const ids = setup.processes.map(({ id }) => id);
  const down = world.processes.filter(({ status }) => status === 'down' || status === 'dead').map(({ id }) => id);
  const writing = world.processes.filter(({ disk }) => disk.writing !== null).map(({ id }) => id);
  const one = ids.filter(() => dice.isLucky(0.4));
  const first = dice.pick(ids);
  const second = dice.pick(without(ids, [first]));
  const flying = inFlight(world);
  const onMessage = (type: 'drop' | 'duplicate') => () =>
    flying.length === 0 ? null : ({ type, message: dice.pick(flying).id } as const);
  return dice.weighted<() => Act<P> | null>([
    [4, () => ({ type: 'crash', process: dice.pick(ids) })],
    [writing.length > 0 ? 4 : 0, () => ({ type: 'crash', process: dice.pick(writing) })],
    [down.length > 0 ? 6 : 0, () => ({ type: 'start', process: dice.pick(down) })],
    [3, onMessage('drop')],
    [3, onMessage('duplicate')],
    [
      2,
      () =>
        flying.length === 0 ? null : { type: 'delay', message: dice.pick(flying).id, by: dice.number(1, 900) * 1000 },
    ],
    [one.length % ids.length > 0 ? 3 : 0, () => ({ type: 'partition', groups: [one, without(ids, one)] })],
    [1, () => ({ type: 'cut', from: first, to: second, bothWays: dice.isLucky(0.5) })],
    [3, () => ({ type: 'heal', who: dice.pick([[], [], [first], [first, second]]) })],
    [1, () => ({ type: dice.pick(['die', 'pause', 'resume']), process: dice.pick(ids) })],
    [2, () => ({ type: 'timer', process: dice.pick(ids), timer, after: duration(0) })],
    [1, () => ({ type: 'slowDisk', process: dice.pick(ids), factor: dice.pick([0.1, 10, 40]) })],
    [1, () => ({ type: 'skew', process: dice.pick(ids), factor: dice.pick([0.3, 1, 3]) })],
  ])();
}

/** Cuts links in one direction: a process no longer hears up to four others, or they no longer hear it. */
export function withOneWayCuts<P extends ProtocolTypes>(dice: Dice, trace: Trace<P>): Trace<P> {
  const ids = trace.setup.processes.map(({ id }) => id);
  const [victim, isDeaf] = [dice.pick(ids), dice.isLucky(0.6)];
  return without(ids, [victim])
    .filter(() => dice.isLucky(0.8))
    .slice(0, 4)
    .map((other) => (isDeaf ? { from: other, to: victim } : { from: victim, to: other }))
    .reduce((cut, link) => tryAct(cut, { type: 'cut', ...link, bothWays: false }), trace);
}

export const without = (ids: readonly ProcessId[], gone: readonly ProcessId[]): readonly ProcessId[] =>
  ids.filter((id) => !gone.includes(id));

/** Repairs everything: processes, links, disks and clocks. */
export function mend<P extends ProtocolTypes>(trace: Trace<P>): Trace<P> {
  let mended = tryAct(trace, { type: 'heal', who: [] });
  for (const { id } of trace.setup.processes) {
    mended = tryAct(mended, { type: 'slowDisk', process: id, factor: 1 });
    mended = tryAct(mended, { type: 'skew', process: id, factor: 1 });
    mended = tryAct(mended, { type: 'resume', process: id });
    mended = tryAct(mended, { type: 'start', process: id });
  }
  return mended;
}
