// Tests what the story says about changes of the members, against the disks and the links.
import { toArray } from '../../../src/engine/kernel/vector';
import { processOf } from '../../../src/engine/kernel/world';
import { idOf } from './told-sentences';

export const members = {
  'raft.story.because.newServer': (past, _, { claim }) => {
    const { incarnation, disk } = processOf(past.head.world, claim.actor);
    return (incarnation === 1 && disk.stable.log.entries.length === 0) || 'it has run before';
  },
  'raft.story.claim.stopsRemoved': (past, { name }) => {
    const id = idOf(past, name);
    const isAsked = ({ request }) => request.changes?.some((each) => each.type === 'leave' && each.id === id);
    if (processOf(past.head.world, id).status !== 'down') return 'it runs';
    return toArray(past.head.world.requests).some(isAsked) || 'nobody has removed it';
  },
  'raft.story.because.withoutOldMajority': (past) => {
    const { world } = past.head;
    const commit = toArray(past.milestones).findLast(({ milestone }) => milestone === 'membersChanged');
    const { memberships } = processOf(world, commit.process).state.context.stable.log;
    const [old, { index }] = memberships.slice(-2);
    const hasList = (id) => processOf(world, id).disk.stable.log.memberships.some((each) => each.index === index);
    const lacks = (ids) => ids.length > 0 && 2 * ids.filter(hasList).length <= ids.length;
    return [old.members.voters, old.members.outgoing].some(lacks) || 'the old majority has stored the list';
  },
};
