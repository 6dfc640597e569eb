import { instant, requestId } from '../../../../engine/kernel/ids';
import type { ProcessEvent, Protocol } from '../../../../engine/kernel/protocol';
import type { Raft, RaftSnapshot } from '../../model/state';

interface Move {
  readonly before: RaftSnapshot;
  readonly event: ProcessEvent<Raft>;
  readonly after: RaftSnapshot;
  readonly protocol: Protocol<Raft>;
}

/** What holds for every step of one server. The invariants do not see these, or only long afterwards. */
const properties: Readonly<Record<string, (move: Move) => boolean>> = {
  'a vote stays until its election ends': ({ before: { context: was }, event, after: { context: now, value } }) => {
    if (event.kind !== 'message' || was.role.type !== 'candidate' || now.role.type !== 'candidate') return true;
    const isSameElection = was.stable.term === now.stable.term && value !== 'follower';
    return !isSameElection || was.role.votes[event.from] !== true || now.role.votes[event.from] === true;
  },
  'only a Yes for a term starts its election': ({ before, event, after }) =>
    event.kind !== 'message' ||
    event.message.type !== 'PreVoteReply' ||
    before.value !== 'preCandidate' ||
    after.value !== 'candidate' ||
    event.message.term === after.context.stable.term,
  'no server has answered a heartbeat that was not sent': ({ after: { context } }) => {
    const { role } = context;
    return role.type !== 'leader' || Object.values(role.peers).every(({ heard }) => heard <= role.round);
  },
  'a leader takes a write after a transfer to itself': ({ event, after, protocol }) => {
    if (event.kind !== 'request' || event.request.type !== 'transfer') return true;
    if (after.value !== 'leader' || event.request.to !== after.context.self) return true;
    const request = { type: 'set', key: 'x', value: '1' } as const;
    const [, effects] = protocol.step(after, { kind: 'request', id: requestId(event.id + 1), request, at: instant(0) });
    return effects.some(({ type }) => type === 'persist');
  },
};
const listed = Object.entries(properties);

/** The same protocol. It adds the name of each property that a step breaks to `broken`. */
export const watched = (protocol: Protocol<Raft>, broken: Set<string>): Protocol<Raft> => ({
  ...protocol,
  step(before, event) {
    const reaction = protocol.step(before, event);
    const move = { before, event, after: reaction[0], protocol };
    for (const [name, holds] of listed) if (!holds(move)) broken.add(name);
    return reaction;
  },
});
