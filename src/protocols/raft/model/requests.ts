import type { RequestId } from '../../../engine/kernel/ids';
import { knowLead, leadOf } from './lead';
import { replicate, tellHeir } from './leading';
import { membersIn } from './log';
import { changeMembers } from './member-changes';
import { isVoter } from './members';
import { propose, refuse } from './propose';
import { answerNow, readAtFollower, readAtLeader } from './reads';
import type { RaftEvent, RaftRequest } from './state';
import { because, reply, startTimer, stopTimer, type Turn } from './turn';

type Asked = Extract<RaftEvent, { readonly kind: 'request' }>;

/** Followers answer only reads, and only if the configuration allows it. Otherwise the client must ask the leader. */
export function answerAtFollower(turn: Turn, { id, request }: Asked): void {
  const { config, leader } = turn.context;
  if (request.type === 'get' && config.reads === 'follower') return answerNow(turn, id, request.key);
  if (request.type === 'get' && config.reads === 'read-index' && leader !== null)
    return readAtFollower(turn, leader, { request: id, key: request.key, number: id });
  because(turn, 'not-the-leader', { leader });
  refuse(turn, id, 'NOTLEADER');
}

export function answerAtLeader(turn: Turn, { id, request }: Asked): void {
  const { config } = turn.context;
  if (leadOf(turn.context).heir !== null && request.type !== 'transfer') {
    // With each new entry, the heir would fall behind again (section 3.10).
    because(turn, 'must-wait', { for: 'transfer' });
    return refuse(turn, id, 'BUSY');
  }
  switch (request.type) {
    case 'set':
    case 'increment':
    case 'session':
    // A command that was sent again is in the log twice. Only the state machine can tell that it has the same number.
    case 'numbered':
      return propose(turn, id, request);
    case 'get':
      if (config.reads === 'log') return propose(turn, id, request);
      if (config.reads === 'leader' || config.reads === 'follower') return answerNow(turn, id, request.key);
      return readAtLeader(turn, { request: id, from: null, key: request.key, number: id });
    case 'change':
      return changeMembers(turn, id, request);
    case 'transfer':
      return transfer(turn, id, request);
  }
}

/**
 * Section 3.10. Step 1 is in `answerAtLeader`, which refuses other requests from now on. `replicate` brings the heir up
 * to date (step 2), and `tellHeir` asks it to campaign at once (step 3).
 */
function transfer(turn: Turn, id: RequestId, { to }: Extract<RaftRequest, { type: 'transfer' }>): void {
  const { self, stable, config } = turn.context;
  const { heir } = leadOf(turn.context);
  // This confirms only the start. The heir can still fail, and then this server goes on leading.
  reply(turn, id, { error: null, value: null });
  if (to === self) return withdrawTransfer(turn);
  if (to === heir || !isVoter(membersIn(stable.log), to)) return;
  knowLead(turn, { heir: to });
  startTimer(turn, 'transferTimeout', config.electionTimeout[0]);
  replicate(turn);
  // The heir may already have the whole log. If not, `advance` calls this again after each answer.
  tellHeir(turn);
}

/** The client wants this server to lead after all. If the heir has already got TimeoutNow, it can still take over. */
function withdrawTransfer(turn: Turn): void {
  const { heir } = leadOf(turn.context);
  if (heir === null) return;
  because(turn, 'transfer-withdrawn', { to: heir });
  stopTimer(turn, 'transferTimeout');
  knowLead(turn, { heir: null });
}
