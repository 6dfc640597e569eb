import type { Symmetry } from '../../../engine/contract/model';
import type { MessageEvent } from '../../../engine/kernel/protocol';
import type { RaftMessage } from '../model/messages';
import { holds } from '../model/rules';
import type { Raft, RaftSnapshot } from '../model/state';

/** Only the question before an election counts refusals, and only check-quorum asks whether the leader was heard. */
export function essence({ value, context }: RaftSnapshot): RaftSnapshot {
  const { role, config } = context;
  const hearsLeader = context.hearsLeader && config.checkQuorum;
  if (value !== 'candidate' || role.type !== 'candidate') return { value, context: { ...context, hearsLeader } };
  const votes = Object.fromEntries(Object.entries(role.votes).filter(([, isGranted]) => isGranted));
  return { value, context: { ...context, hearsLeader, role: { ...role, votes } } };
}

/** A server that has given up a term never campaigns or leads in it again, because the term is on disk. Then answers are useless. */
export function isSpent({ value, context }: RaftSnapshot, { message }: MessageEvent<RaftMessage>): boolean {
  const { durable, rulesOff } = context;
  if (message.term > durable.term) return false;
  const isOver = message.term < durable.term || value === 'follower' || value === 'preCandidate';
  if (message.type === 'Appended' || message.type === 'Refused') return isOver;
  if (message.type !== 'Vote' || !holds(rulesOff, 'votes-of-this-term')) return false;
  // A candidate counts only the votes that it gets, and a refusal never takes one back.
  return isOver || value === 'leader' || !message.granted;
}

/** The voters are alike, unless a request names one of them. */
export const symmetry: Symmetry<Raft> = {
  alike: ({ config }, requests) =>
    requests.some(({ request }) => request.type === 'change' || request.type === 'transfer')
      ? []
      : config.members.voters,
  ids: ['votedFor', 'leader', 'candidate', 'to'],
  keyed: ['peers', 'votes'],
  fixed: ['config', 'members'],
};
