import type { Past, Story } from '../contract/story';
import type { Instant, ProcessId } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import { stepAt, worldAt } from '../kernel/run';
import { linkOf, timeOf } from '../kernel/timing-changes';
import { at, last, push, take, toArray, type Vector } from '../kernel/vector';
import type { Process, World } from '../kernel/world';

/**
 * The instants at which writes became possible and impossible, with the change at the end of `past`. A leader has stopped taking writes
 * before its fall if its links or its followers' disks were too slow for any answer to arrive in time.
 */
export function writableTimes<P extends ProtocolTypes>(
  earlier: Vector<Instant>,
  past: Past<P>,
  story: Story<P>,
): Vector<Instant> {
  const { world } = past.head;
  const wasWritable = earlier.length % 2 === 1;
  if (isWritable(world, story) === wasWritable) return earlier;
  const since = last(earlier);
  if (!wasWritable || since === undefined) return push(earlier, world.now);
  const from = startOfStall(past, story, since);
  return from === since ? take(earlier, earlier.length - 1) : push(earlier, from);
}

const isWritable = <P extends ProtocolTypes>(world: World<P>, story: Story<P>): boolean =>
  story.receipts?.availability?.(world) === 'writable';

const slowingActs: readonly string[] = ['latency', 'slowLink', 'slowDisk'];

/** The earliest change of timing, or else `since`, after which no new write could be confirmed before the end of `past`. */
function startOfStall<P extends ProtocolTypes>(past: Past<P>, story: Story<P>, since: Instant): Instant {
  const end = past.head.world.now;
  const changes = toArray(past.interventions).flatMap(({ act, step }) =>
    slowingActs.includes(act.type) ? (at(past.steps, step)?.at ?? []) : [],
  );
  if (changes.length === 0) return end;
  let start = end;
  for (const change of [since, ...changes.filter((each) => each > since)].reverse()) {
    if (isWritable(withoutLateAnswers(worldAt(past, stepAt(past, change)), story, end - change), story)) break;
    start = change;
  }
  return start;
}

/** Cuts the leader off from each process that has been slowed so much that its answer to a write needs more than this time. */
function withoutLateAnswers<P extends ProtocolTypes>(world: World<P>, story: Story<P>, time: number): World<P> {
  const leader = story.buttons?.leader(world) ?? null;
  if (leader === null) return world;
  const { latency, disk } = world.setup.timing;
  const isLate = ({ id, disk: { slowness } }: Process<P>): boolean => {
    const shortest = 2 * timeOf(linkOf(world, leader, id))[0] + slowness * disk[0];
    return shortest > Math.max(time, 2 * latency[0] + disk[0]);
  };
  const late = world.processes.flatMap((each) => (each.id !== leader && isLate(each) ? each.id : []));
  const isCut = (from?: ProcessId, to?: ProcessId): boolean =>
    late.some((id) => (from === leader && to === id) || (from === id && to === leader));
  const links = world.links.map((row, i) =>
    row.map((link, j) => (isCut(world.processes[i]?.id, world.processes[j]?.id) ? { ...link, cut: true } : link)),
  );
  return { ...world, links };
}
