// Tests what the story says about a forced list of voters, against the clients, the logs and what can follow.
import { advanceTo, intervene } from '../../../src/engine/kernel/run';
import { toArray } from '../../../src/engine/kernel/vector';
import { processOf } from '../../../src/engine/kernel/world';
import { judging } from './told-sentences';

/** The confirmed writes that a log lacks. Null if a snapshot hides some, or two writes look the same. */
function lackedBy({ head: { world } }, id) {
  const { log } = processOf(world, id).state.context.stable;
  const kept = toArray(log.entries).map(({ command }) => JSON.stringify(command));
  const writes = toArray(world.requests).filter(({ request }) => request.type === 'set');
  if (log.base.index > 0 || new Set(writes.map(({ request }) => JSON.stringify(request))).size < writes.length)
    return null;
  return writes.filter(
    ({ request, outcome }) => outcome?.result?.error === null && !kept.includes(JSON.stringify(request)),
  );
}

function countsLacked(past, { lacks = 0 }, { claim }) {
  const found = lackedBy(past, claim.actor)?.length ?? lacks;
  return found === lacks || `it lacks ${found}`;
}

/** Two leaders each confirm a write, unless the network loses or delays too much. */
function bothAccept(past) {
  const { world } = past.head;
  const leaders = world.processes.filter(({ status, state }) => status === 'up' && state.value === 'leader');
  if (leaders.length < 2) return 'only one leads';
  const request = { type: 'set', key: 'probe', value: '1' };
  const asked = leaders.reduce(
    (trace, { id }) => intervene(trace, { type: 'request', process: id, request }, trace.head.world.now).trace,
    past,
  );
  const later = advanceTo(asked, world.now + 5_000_000);
  const answers = toArray(later.head.world.requests).slice(world.requests.length);
  const hasElection = toArray(later.milestones)
    .slice(past.milestones.length)
    .some(({ milestone }) => milestone === 'campaigned');
  return (
    hasElection || answers.filter(({ outcome }) => outcome?.result?.error === null).length > 1 || 'one does not accept'
  );
}

export const forced = {
  ...judging(['raft.story.because.forced', 'raft.story.because.goesOn'], countsLacked),
  'raft.story.claim.twoClusters': bothAccept,
};
