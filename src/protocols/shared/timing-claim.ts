import type { Claim, Past, StorySentence } from '../../engine/contract/story';
import type { Act } from '../../engine/kernel/act';
import type { ProcessId, StepIndex } from '../../engine/kernel/ids';
import type { Facts, ProtocolTypes } from '../../engine/kernel/protocol';
import { isFar, timeBetween, timingResets } from '../../engine/kernel/timing-changes';
import { at } from '../../engine/kernel/vector';
import { nameIn, type Process, type World } from '../../engine/kernel/world';
import { rangeText } from '../../engine/text/range-text';
import { unusual } from './key-sentences';
import { about, general } from './story';

const timingActs: readonly string[] = ['latency', 'loss', 'slowLink', 'slowDisk'];

interface Done<P extends ProtocolTypes> {
  readonly act: Act<P>;
  readonly step: StepIndex;
}

/** One sentence for several acts at once: on all links, on all links of one process, or back to the setup. Null for others. */
export function timingAtOnce<P extends ProtocolTypes>(past: Past<P>): Partial<Omit<Claim, 'kind'>> | null {
  const { world } = past.head;
  const acts = lastTimingActs(past);
  const [newest] = acts;
  if (newest === undefined || acts.length < 2) return null;
  const { act } = newest;
  const alike = takeWhile(acts, (each) => changeOf(each.act) === changeOf(act));
  const told = (id: string, values = {}, those = alike): Partial<Omit<Claim, 'kind'>> => ({
    says: general(`story.act.${id}`, values),
    firstStep: those.at(-1)?.step ?? newest.step,
    actor: null,
    about: [],
  });
  if (timingResets(world).length === 0) {
    const resets = takeWhile(acts, (each) => !('factor' in each.act) || each.act.factor === 1);
    // A factor has one sentence for each process already.
    return resets.length > 1 && resets.some((each) => !('factor' in each.act))
      ? { ...told('usualTiming', {}, resets), because: null }
      : null;
  }
  if (act.type !== 'latency' && act.type !== 'loss') return null;
  const ends = alike.flatMap((each) => ('from' in each.act ? [[each.act.from, each.act.to]] : []));
  const count = new Set(ends.map((pair) => String(pair.toSorted((a, b) => a - b)))).size;
  const others = world.processes.length - 1;
  const all = world.processes.map(({ id }) => id);
  const timeFrom = (some: readonly ProcessId[]): Facts => ({ time: rangeText(timeBetween(world, some, all)) });
  if (others < 2) return null;
  if (count === (others * (others + 1)) / 2)
    return told(
      `${act.type}.all`,
      act.type === 'loss' ? { percent: Number((act.share * 100).toFixed(2)) } : timeFrom(all),
    );
  const hub = [act.from, act.to].find((id) => ends.every((pair) => pair.includes(id)));
  if (act.type === 'loss' || count !== others || hub === undefined || !isFar(world, hub)) return null;
  return { ...told('latency.far', { ...timeFrom([hub]), name: nameIn(world, hub) }), about: about(hub) };
}

/** The acts on links and disks with which the acts end, the newest first. Each step takes a microsecond, and no other time passes. */
function lastTimingActs<P extends ProtocolTypes>({ interventions }: Past<P>): readonly Done<P>[] {
  const acts: Done<P>[] = [];
  for (let i = interventions.length - 1; ; i--) {
    const [done, next] = [at(interventions, i), at(interventions, i + 1)];
    if (done === undefined || !timingActs.includes(done.act.type)) return acts;
    if (next !== undefined && next.at - done.at > next.step - done.step) return acts;
    acts.push(done);
  }
}

const changeOf = <P extends ProtocolTypes>(act: Act<P>): string =>
  `${act.type} ${act.type === 'latency' ? act.range : act.type === 'loss' ? act.share : ''}`;

function takeWhile<T>(items: readonly T[], holds: (item: T) => boolean): readonly T[] {
  const end = items.findIndex((item) => !holds(item));
  return end < 0 ? items : items.slice(0, end);
}

/** Why a commit was quick although some voters are far away. Null if one of those has the entry on its disk, or if the leader is far. */
export function unawaitedFar<P extends ProtocolTypes>(
  world: World<P>,
  leader: ProcessId,
  voters: readonly ProcessId[],
  hasEntry: (server: Process<P>) => boolean,
): StorySentence | null {
  const far = world.processes.filter(({ id, status }) => status === 'up' && voters.includes(id) && isFar(world, id));
  const [first] = far;
  if (first === undefined || far.some(hasEntry) || isFar(world, leader) || far.length === voters.length) return null;
  return unusual({ id: 'story.farFollower', values: { name: nameIn(world, first.id) } });
}
