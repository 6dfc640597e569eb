import type { Act } from '../../engine/kernel/act';
import { isByHand } from '../../engine/kernel/by-hand';
import { duration, type ProcessId } from '../../engine/kernel/ids';
import { inFlight } from '../../engine/kernel/intervene';
import { runLimits } from '../../engine/kernel/limits';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import { extend, intervene } from '../../engine/kernel/run';
import type { Occurrence, Trace } from '../../engine/kernel/trace';
import { last, toArray } from '../../engine/kernel/vector';
import { hasCutLink, type Link, processOf, type Range, type World } from '../../engine/kernel/world';

export type Handled<P extends ProtocolTypes> = Extract<Occurrence<P>, { readonly type: 'event' }>;

/** Whether a message or a timer would lead the run away from its goal. */
export type Disturbs<P extends ProtocolTypes> = (next: Handled<P>, world: World<P>) => boolean;

/** An election sends several messages for each pair of servers. */
const mostSteps = (processes: number): number => 3000 + 20 * processes ** 2;
const postponement = 1_000_000;

/** Runs until `isDone`, or to a limit. It loses the messages and postpones the timers that disturb, and changes nothing else. */
export function steer<P extends ProtocolTypes>(
  from: Trace<P>,
  disturbs: Disturbs<P>,
  isDone: (trace: Trace<P>) => boolean,
): Trace<P> {
  const most = Math.min(runLimits.steps, from.steps.length + mostSteps(from.setup.processes.length));
  let trace = from;
  while (!isDone(trace) && trace.steps.length < most) {
    const next = extend(trace);
    if (next === null) break;
    const act = prevention(trace.head.world, next, disturbs);
    const prevented = act && intervene(trace, act);
    trace = prevented?.ok ? prevented.trace : next;
  }
  return trace;
}

function prevention<P extends ProtocolTypes>(world: World<P>, next: Trace<P>, disturbs: Disturbs<P>): Act<P> | null {
  const occurrence = last(next.steps)?.occurrence;
  if (occurrence?.type !== 'event' || !disturbs(occurrence, world)) return null;
  const { process, event, message } = occurrence;
  if (event.kind !== 'timer') return message === null ? null : { type: 'drop', message };
  return {
    type: 'timer',
    process,
    timer: event.timer,
    after: duration(next.head.world.now - world.now + postponement),
  };
}

/** Carries out those of the acts that are possible. */
export const withActs = <P extends ProtocolTypes>(trace: Trace<P>, ...acts: readonly NoInfer<Act<P>>[]): Trace<P> =>
  acts.reduce((before, act) => {
    const done = intervene(before, act);
    return done.ok ? done.trace : before;
  }, trace);

/** Lets all running processes hear each other, at their usual speed. */
export function unhindered<P extends ProtocolTypes>(trace: Trace<P>): Trace<P> {
  const { world } = trace.head;
  const acts: Act<P>[] = [];
  if (isByHand(world)) acts.push({ type: 'byHand', isOn: false });
  if (hasCutLink(world)) acts.push({ type: 'heal', who: [] });
  for (const [i, { id, status, disk, skew }] of world.processes.entries()) {
    if (status === 'paused') acts.push({ type: 'resume', process: id });
    if (disk.slowness > 1) acts.push({ type: 'slowDisk', process: id, factor: 1 });
    if (skew !== 1) acts.push({ type: 'skew', process: id, factor: 1 });
    acts.push(
      ...world.processes
        .slice(0, i)
        .flatMap((other, j) => repairsOf(world.links[i]?.[j], id, other.id, world.setup.timing.latency)),
    );
  }
  return withActs(trace, ...acts);
}

const repairsOf = <P extends ProtocolTypes>(
  link: Link<P> | undefined,
  from: ProcessId,
  to: ProcessId,
  range: Range,
): readonly Act<P>[] => [
  ...(link && link.loss > 0 ? [{ type: 'loss', from, to, share: 0 } as const] : []),
  ...(link && link.slowness > 1 ? [{ type: 'slowLink', from, to, factor: 1 } as const] : []),
  ...(link && link.latency[1] > range[1] ? [{ type: 'latency', from, to, range } as const] : []),
];

/** Makes a process forget its role, but nothing that it is writing. */
export function restarted<P extends ProtocolTypes>(
  trace: Trace<P>,
  process: ProcessId,
  disturbs: Disturbs<P>,
): Trace<P> {
  const saved = steer(trace, disturbs, ({ head }) => processOf(head.world, process)?.disk.writing === null);
  return withActs(saved, { type: 'crash', process }, { type: 'start', process });
}

/** Whether a process has reached a milestone since the end of `start`. */
export const hasReached =
  <P extends ProtocolTypes>(start: Trace<P>, process: ProcessId, milestone: string) =>
  ({ milestones }: Trace<P>): boolean =>
    toArray(milestones, start.milestones.length).some(
      (each) => each.process === process && each.milestone === milestone,
    );

/** Whether a process that has asked others can still get an answer, however slow disks and links are. */
export const awaitsAnswer = <P extends ProtocolTypes>(
  world: World<P>,
  id: ProcessId,
  types: readonly P['message']['type'][],
): boolean =>
  world.processes.some(({ disk }) => disk.writing !== null) ||
  inFlight(world).some(
    ({ from, to, parcel }) =>
      (from === id || to === id) && parcel.type === 'message' && types.includes(parcel.message.type),
  );
