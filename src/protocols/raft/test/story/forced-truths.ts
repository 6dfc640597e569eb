import { last, toArray } from '../../../../engine/kernel/vector';
import { membersIn } from '../../model/log';
import { knownBy, named, stateOf } from './observed';

const leadsIn = (world, name) => stateOf(world, name) === 'leader';
const votersOf = (world, name) => membersIn(knownBy(named(world, name)).log).voters;

/** Checks of the claims about a forced list of voters. */
export const forcedTruths = {
  'raft.story.claim.forced': ({ past }, { name, count }) =>
    last(past.interventions).act.voters.length === count && votersOf(past.head.world, name).length === count,
  'raft.story.claim.goesOn': ({ past }, { name }) =>
    leadsIn(past.head.world, name) &&
    toArray(past.interventions).some(({ act }) => String(act.voters) === String(votersOf(past.head.world, name))),
  'raft.story.claim.followsOutsider': ({ past: { head } }, { name, leader }) =>
    !votersOf(head.world, name).includes(named(head.world, leader).id) && !leadsIn(head.world, name),
  'raft.story.claim.twoClusters': ({ past: { head } }, { name, other }) =>
    leadsIn(head.world, name) &&
    leadsIn(head.world, other) &&
    String(votersOf(head.world, name)) !== String(votersOf(head.world, other)),
};
