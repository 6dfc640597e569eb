import { isToken, type Past, type Place } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { rewind, worldAfter, worldAt } from '../../../../engine/kernel/run';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { toArray } from '../../../../engine/kernel/vector';
import { isRunning, nameIn, type World } from '../../../../engine/kernel/world';
import { story } from '../../explain/story/story';
import { lastPosition } from '../../model/log';
import type { Raft } from '../../model/state';
import { knownBy, suffices } from './observed';
import type { Moment } from './told-run';
import { milestones } from './truths';

/** What is wrong on the cards, or in how they have changed. This also holds if disks are lost or a rule is off. */
export function wrongMarks(moment: Moment): readonly string[] {
  const { past, before } = moment;
  const { world } = past.head;
  const leading = world.processes.map((server) => story.place(server, world)).filter(({ role }) => role === 'leads');
  // Two leaders in one term can write different entries with the same name.
  const hasTwins = toArray(past.violations).some(({ invariant }) => invariant === 'election-safety');
  return world.processes.flatMap((server, i) => {
    const name = nameIn(world, server.id);
    const now = story.place(server, world);
    const old = before.processes[i];
    const was = old === undefined ? now : story.place(old, before);
    const newer = milestones(moment, 'leaderElected').filter(({ facts }) => Number(facts.term) > Number(now.era));
    return [
      ...(saysOf(now).some(({ values }) => values.leader === name) ? [`${name} follows itself`] : []),
      ...(now.role === 'stale' && newer.length === 0 && !isLeft(world, Number(now.era))
        ? [`nobody has replaced ${name}, and no majority has left its term`]
        : []),
      ...(was.role === 'stale' &&
      now.role === 'leads' &&
      !isFollowed(world, server.id) &&
      world.processes.some((each) => lastPosition(knownBy(each).log).term > Number(now.era))
        ? [`${name} is no longer replaced`]
        : []),
      ...(now.role === 'stale' && isFollowed(world, server.id) ? [`${name} still leads`] : []),
      ...(now.role === 'stale' && leading.some(({ era }) => era === now.era) ? [`${name} leads too`] : []),
      ...(isRunning(server) && server.earlier !== null
        ? now.cells
            .filter(({ slot, committed }) => committed && slot >= server.state.context.commitIndex)
            .map(({ slot }) => `${name} has started again and cannot know that entry ${slot + 1} is committed`)
        : []),
      ...now.cells.flatMap((cell) =>
        !cell.committed &&
        cell.where !== 'missing' &&
        !hasTwins &&
        old?.incarnation === server.incarnation &&
        was.cells.some(({ slot, era, committed }) => committed && slot === cell.slot && era === cell.era)
          ? [`entry ${cell.slot + 1} of ${name} is no longer committed`]
          : [],
      ),
    ];
  });
}

/** The same for each step of a run. */
export function wrongMarksIn(run: Past<Raft>): readonly string[] {
  let before = worldAt(run, -1);
  return toArray(run.steps).flatMap((step) => {
    const world = worldAfter(run, before, step);
    const found = wrongMarks({ past: rewind(run, step.index, { world, ghost: null }), run, before });
    before = world;
    return found.map((what) => `step ${step.index}: ${what}`);
  });
}

/** Whether a majority follows a leader in its own term. */
function isFollowed(world: World<Raft>, id: ProcessId): boolean {
  const known = world.processes.filter(isRunning).map(({ state }) => state.context);
  const own = known.find(({ self }) => self === id)?.stable;
  return suffices(
    world,
    known.flatMap(({ self, leader, stable }) => (leader === id && stable.term === own?.term ? [self] : [])),
    id,
  );
}

/** Whether a majority has gone on to a newer term, even if nobody has won that one. */
const isLeft = (world: World<Raft>, term: number): boolean =>
  suffices(
    world,
    world.processes.flatMap(({ id, disk }) => (disk.stable.term > term ? [id] : [])),
  );

const saysOf = ({ stance }: Place): readonly Sentence[] => stance.filter((part): part is Sentence => !isToken(part));
