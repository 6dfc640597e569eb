import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Facts } from '../../../../engine/kernel/protocol';
import { arrivalIn, worldAt } from '../../../../engine/kernel/run';
import { last, toArray } from '../../../../engine/kernel/vector';
import { isRunning } from '../../../../engine/kernel/world';
import { termAt } from '../../model/log';
import { contextOf, isChanging, knownBy, membersNow, named, type RaftWorld, reachesEnough, votersIn } from './observed';
import { inWorld, relyOn, type Truth } from './truths';

/** Whether a leader still copies its log to these servers. */
const areJoining = (world: RaftWorld, { names }: Facts): boolean =>
  world.processes.some((each) => {
    const role = isRunning(each) ? each.state.context.role : null;
    const ids = role?.type === 'leader' ? (role.newcomers?.ids ?? []) : [];
    return (names as readonly string[]).every((name) => ids.some((id) => id === named(world, name)?.id));
  });

const isRefused = inWorld(({ requests }) =>
  toArray(requests).some(({ outcome }) => outcome?.type === 'answered' && outcome.result.error === 'TIMEOUT'),
);

/** Whether the members already are what the last request asks for. */
const hasNothingToChange = inWorld((world, { name }) => {
  const request = last(world.requests)?.request;
  const { voters, learners } = membersNow(world, named(world, name)?.id);
  const isSo = (type: string, id: ProcessId): boolean =>
    voters.includes(id) === (type === 'vote') && learners.includes(id) === (type === 'learn');
  return request?.type === 'change' && request.changes.every(({ type, id }) => isSo(type, id));
});

/** What must be true about a change of the members when the page begins to say it. */
export const newcomerTruths: Readonly<Record<string, Truth>> = {
  'raft.story.claim.copiesFirst': inWorld(
    (world, values) =>
      areJoining(world, values) &&
      !(values.names as readonly string[]).some((name) => votersIn(world).some((id) => id === named(world, name)?.id)),
  ),
  'raft.story.because.copiesFirst': inWorld(({ setup }) => setup.config.catchUp),
  'raft.story.claim.nextRound': inWorld(areJoining),
  'raft.story.claim.notAdded': (moment, values) =>
    isRefused(moment, values) && !areJoining(moment.past.head.world, values),
  'raft.story.claim.unchanged': hasNothingToChange,
  'raft.story.because.mustWait.change': inWorld((world, { name }) => {
    const own = contextOf(world, name);
    return own !== null && (own.stable.log.memberships.at(-1)?.index ?? 0) > own.commitIndex;
  }),
  'raft.story.because.mustWait.own-commit': inWorld((world, { name }) => {
    const own = contextOf(world, name);
    return own !== null && termAt(own.stable.log, own.commitIndex) !== own.stable.term;
  }),
  'raft.story.because.mustWait.already-joint': inWorld((world) => membersNow(world).outgoing.length > 0),
  'raft.story.because.changes': inWorld(
    (world, { name, gone }) =>
      world.processes.some((each) => knownBy(each).log.memberships.some(({ index }) => index > 0)) &&
      !votersIn(world, named(world, name)?.id).some((id) => id === named(world, gone)?.id),
  ),
  // A heavier claim can hide it at first. So it is about the last change of the list.
  'raft.story.claim.getsList': ({ past, before }, { name, from }) => {
    const listIn = (world: RaftWorld): string => `${votersIn(world, named(before, name)?.id)}`;
    const change = toArray(past.steps).findLast(
      ({ index }) => listIn(worldAt(past, index - 1)) !== listIn(past.head.world),
    );
    return change !== undefined && arrivalIn(change)?.from === named(before, from)?.id;
  },
  'raft.story.claim.votesIn': inWorld((world, { voter, name, term }) => {
    const kept = named(world, voter)?.disk.stable;
    return kept?.term === term && kept?.votedFor === named(world, name)?.id;
  }),
  'raft.story.because.listed': inWorld(
    (world, { name, names }) => `${votersIn(world, named(world, name)?.id).map((id) => `S${id}`)}` === `${names}`,
  ),
  'raft.story.claim.refusesList': ({ past, before }, { name, term, old }) => {
    const id = named(before, name)?.id;
    return `${votersIn(before, id)}` === `${votersIn(past.head.world, id)}` && Number(old) < Number(term);
  },
  'raft.story.because.lackList': inWorld((world, { name, names }) =>
    `${names}`
      .split(',')
      .every((each) => `${votersIn(world, named(world, each)?.id)}` !== `${votersIn(world, named(world, name)?.id)}`),
  ),
  'raft.story.because.aloneListed': inWorld((world, { name }) => {
    const id = named(world, name)?.id;
    return `${votersIn(world, id)}` === `${id}`;
  }),
  'raft.story.because.misses': inWorld((world, { name }) => !reachesEnough(world, name)),
  'raft.story.because.ownList': inWorld((world, { name, count }) => {
    const own = votersIn(world, named(world, name)?.id);
    return own.length === count && world.processes.some(({ id }) => `${votersIn(world, id)}` !== `${own}`);
  }),
  'raft.story.claim.followsAgain': inWorld(
    (world, { name, leader, term }) =>
      contextOf(world, name)?.role.type === 'follower' &&
      contextOf(world, leader)?.role.type === 'leader' &&
      contextOf(world, leader)?.stable.term === term,
  ),
  'raft.story.because.twoLeaders': inWorld(
    (world, { old, older, term }) =>
      contextOf(world, old)?.role.type === 'leader' &&
      contextOf(world, old)?.stable.term === older &&
      Number(older) < Number(term),
  ),
  'raft.story.claim.ownCommit': inWorld((world, { name, term, count }) => {
    const index = contextOf(world, name)?.commitIndex ?? 0;
    const logs = world.processes.map(({ disk }) => disk.stable.log);
    return logs.filter((log) => index <= log.base.index || termAt(log, index) === term).length >= Number(count);
  }),
  'raft.story.because.oldVote': inWorld(
    ({ setup }, { old, term }) => setup.rulesOff.includes('votes-of-this-term') && Number(old) < Number(term),
  ),
  'raft.story.claim.membersCommitted': inWorld((world, { gone, added }) => {
    const votes = (name: unknown): boolean => votersIn(world).some((id) => id === named(world, name as string)?.id);
    return !isChanging(world) && !votes(gone) && (added === 'none' || votes(added));
  }),
  'raft.story.because.committedJoint': inWorld((world) =>
    world.processes.some(({ id }) => membersNow(world, id).outgoing.length > 0),
  ),
  'raft.story.because.overwritten': inWorld((world, { loser: name, index, entryTerm }) => {
    const { log } = contextOf(world, name)?.stable ?? named(world, name)?.disk.stable ?? {};
    return log !== undefined && termAt(log, Number(index)) !== entryTerm;
  }),
  'raft.story.because.nextChange': relyOn('one-change-at-a-time'),
};
