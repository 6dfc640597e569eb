import { toArray } from '../../../../engine/kernel/vector';
import { isRunning } from '../../../../engine/kernel/world';
import { lastIndex, membersIn } from '../../model/log';
import { everyone, isJoint } from '../../model/members';
import {
  contextOf,
  hasVote,
  isCutFrom,
  knownBy,
  leadersIn,
  membersNow,
  named,
  type RaftWorld,
  votersIn,
} from './observed';
import { inWorld, type Truth } from './truths';

const jointListsIn = ({ processes }: RaftWorld) =>
  processes.flatMap((server) => knownBy(server).log.memberships.map(({ members }) => members)).filter(isJoint);

/** The reasons about joint lists, and about a leader that gives up its vote. */
export const memberTruths: Readonly<Record<string, Truth>> = {
  'raft.story.because.joint': inWorld((world, { name }) =>
    world.processes.some(
      ({ id }) => (name === undefined || named(world, name)?.id === id) && membersNow(world, id).outgoing.length > 0,
    ),
  ),
  'raft.story.claim.stopsRemoved': inWorld((world, { name }) => !isRunning(named(world, name))),
  'raft.story.because.stopsRemoved': inWorld((world, { name }) =>
    toArray(world.requests).some(
      ({ request }) =>
        request.type === 'change' &&
        request.changes.some(({ type, id }) => type === 'leave' && id === named(world, name)?.id),
    ),
  ),
  'raft.story.because.newServer': inWorld((world, { name }) => {
    const server = named(world, name);
    return server !== undefined && lastIndex(server.disk.stable.log) === 0 && !hasVote(world, server.id);
  }),
  'raft.story.because.withoutOldMajority': inWorld((world) =>
    leadersIn(world).some(({ self, stable }) => {
      const { voters = [], outgoing = [] } = stable.log.memberships.at(-2)?.members ?? {};
      const isThere = (id: number): boolean =>
        named(world, `S${id}`)?.status === 'up' &&
        !isCutFrom(world, `S${self}`, `S${id}`) &&
        !isCutFrom(world, `S${id}`, `S${self}`);
      return [voters, outgoing].some((ids) => ids.length > 0 && 2 * ids.filter(isThere).length <= ids.length);
    }),
  ),
  'raft.story.because.leadsJoint': inWorld((world) => membersNow(world).outgoing.length > 0),
  'raft.story.because.stepsDown.left': inWorld((world, { name }) => {
    const own = contextOf(world, name);
    return own !== null && !everyone(membersIn(own.stable.log)).includes(own.self);
  }),
  'raft.story.because.stepsDown.learns': inWorld((world, { name }) => {
    const own = contextOf(world, name);
    return own !== null && membersIn(own.stable.log).learners.includes(own.self);
  }),
  'raft.story.because.leadsWithoutVote': inWorld((world, { name }) => !hasVote(world, named(world, name)?.id)),
  'raft.story.because.committedByOther': inWorld(
    (world) => votersIn(world).length === 1 && leadersIn(world).some(({ self }) => !hasVote(world, self)),
  ),
  'raft.story.because.jointNeeds': inWorld((world, { count, need, oldCount, oldNeed }) =>
    jointListsIn(world).some(
      ({ voters, outgoing }) =>
        [voters, outgoing].flatMap(({ length }) => [length, Math.floor(length / 2) + 1]).join() ===
        [count, need, oldCount, oldNeed].join(),
    ),
  ),
  'raft.story.because.jointNeedsAll': inWorld((world, { others, last: final }) =>
    jointListsIn(world).some(({ voters, outgoing }) =>
      [others, final]
        .flat()
        .every((name) =>
          [voters, outgoing].some((ids) => ids.length <= 2 && ids.some((id) => id === named(world, name)?.id)),
        ),
    ),
  ),
};
