import { contextOf, isCut, leads, reachesEnough, stateOf } from './observed';
import { inWorld, milestones, type Truth } from './truths';

/** What must be true when the page begins to tell an election that changes nothing. */
export const futileTruths: Readonly<Record<string, Truth>> = {
  'raft.story.claim.noHandover': inWorld((world, { name }) => stateOf(world, name) === 'leader'),
  'raft.story.claim.winsLate': inWorld(
    (world, { name, term }) =>
      stateOf(world, name) === 'leader' && contextOf(world, name)?.stable.term === term && !leads(world, name),
  ),
  'raft.story.claim.keepFailing': (moment) => {
    const { world } = moment.past.head;
    const tried = milestones(moment, 'campaigned');
    const candidate = world.setup.processes.find(({ id }) => id === tried.at(-1)?.process);
    return isCut(world) && tried.length > 2 && !reachesEnough(world, candidate?.name);
  },
};
