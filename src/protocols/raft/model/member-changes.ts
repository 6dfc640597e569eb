import type { RequestId } from '../../../engine/kernel/ids';
import { knowLead, leadOf, peerOf } from './lead';
import { beat } from './leading';
import { lastIndex, membersIn, newestMembership, termAt } from './log';
import { changeOne, enterJoint, isVoter, type Members } from './members';
import { propose, refuse } from './propose';
import { holds } from './rules';
import type { MemberRequest, Newcomers, RaftContext } from './state';
import { because, startTimer, stopTimer, type Turn } from './turn';

/** After so many slow rounds, a new voter will hardly ever catch up (section 4.2.1). */
const mostRounds = 10;

/**
 * AddServer and RemoveServer in figure 4.1. There a client waits until an earlier change is committed. Here it gets
 * `BUSY` and can ask again.
 */
export function changeMembers(turn: Turn, id: RequestId, request: MemberRequest): void {
  const obstacle = obstacleTo(turn.context);
  const members = obstacle ?? changed(turn.context, request);
  if (typeof members === 'string') {
    because(turn, 'must-wait', { for: members });
    return refuse(turn, id, obstacle === null ? 'REFUSED' : 'BUSY');
  }
  const { self, stable, config } = turn.context;
  const before = membersIn(stable.log);
  const ids = members.voters.filter((voter) => voter !== self && !isVoter(before, voter));
  if (!config.catchUp || ids.length === 0) {
    decide(turn, id, request);
    // A new server has no heartbeat yet.
    return beat(turn);
  }
  // With an empty log, a new voter counts for the majority, but cannot confirm an entry for a long time.
  knowLead(turn, { newcomers: { request: id, change: request, ids, round: 0, until: 0, isSlow: false, since: 0 } });
  beat(turn);
  nextRound(turn);
}

/** Figure 4.1, AddServer, step 4, and RemoveServer, step 3. From this entry on, the new members count. */
function decide(turn: Turn, id: RequestId, request: MemberRequest): void {
  const members = changed(turn.context, request);
  if (typeof members === 'string') return refuse(turn, id, 'REFUSED');
  knowLead(turn, { changedAt: leadOf(turn.context).round });
  propose(turn, id, { type: 'members', members });
}

/** In each round, the new voters copy what the log had when the round began (figure 4.5). */
function nextRound(turn: Turn): void {
  const { newcomers } = leadOf(turn.context);
  if (newcomers === null) return;
  const until = lastIndex(turn.context.stable.log);
  knowLead(turn, { newcomers: { ...newcomers, round: newcomers.round + 1, until, isSlow: false } });
  watch(turn);
}

/** Waits for an election timeout. A server has no clock, so only a timer tells the leader that a round is slow. */
function watch(turn: Turn): void {
  knowNewcomers(turn, { since: leadOf(turn.context).round });
  startTimer(turn, 'catchUp', turn.context.config.electionTimeout[0]);
}

function knowNewcomers(turn: Turn, change: Partial<Newcomers>): void {
  const { newcomers } = leadOf(turn.context);
  if (newcomers !== null) knowLead(turn, { newcomers: { ...newcomers, ...change } });
}

/**
 * After a short round, the new voters lack only what was written in that time. So the cluster can soon commit again, even if it needs
 * them at once.
 */
export function noteCopied(turn: Turn): void {
  const { newcomers } = leadOf(turn.context);
  if (newcomers === null) return;
  const { request, change, ids, round, until, since, isSlow } = newcomers;
  // A learner may have had the whole log for a long time, and be down now.
  if (ids.map((id) => peerOf(turn.context, id)).some(({ match, heard }) => match < until || heard < since)) return;
  if (isSlow && round === mostRounds) return giveUp(turn, 'slow');
  because(turn, isSlow ? 'round-was-slow' : 'newcomers-ready', { voters: ids, round });
  if (isSlow) return nextRound(turn);
  stopTimer(turn, 'catchUp');
  knowLead(turn, { newcomers: null });
  decide(turn, request, change);
}

/** An election timeout has passed, and the round is not over. */
export function checkNewcomers(turn: Turn): void {
  const { newcomers } = leadOf(turn.context);
  if (newcomers === null) return;
  const { ids, since } = newcomers;
  // Slow is not silent: a server that still answers gets more time.
  if (ids.some((id) => peerOf(turn.context, id).heard < since)) return giveUp(turn, 'silent');
  knowNewcomers(turn, { isSlow: true });
  watch(turn);
}

/** Nothing has changed yet, so the client can simply try again. */
function giveUp(turn: Turn, reason: 'silent' | 'slow'): void {
  const { newcomers } = leadOf(turn.context);
  if (newcomers === null) return;
  because(turn, 'newcomers-given-up', { voters: newcomers.ids, reason });
  stopTimer(turn, 'catchUp');
  knowLead(turn, { newcomers: null });
  refuse(turn, newcomers.request, 'TIMEOUT');
}

/** The members after a change, or why it is refused. */
function changed({ stable, rulesOff }: RaftContext, { changes, joint }: MemberRequest): Members | string {
  const before = membersIn(stable.log);
  const isSimple = !joint && holds(rulesOff, 'one-change-at-a-time');
  const after = isSimple ? changeOne(before, changes) : enterJoint(before, changes);
  if (typeof after === 'string') return after;
  if (sameIds(after.voters, before.voters) && sameIds(after.learners, before.learners)) return 'unchanged';
  return joint || isSimple ? after : { ...after, outgoing: [], demoted: [] };
}

const sameIds = (a: Members['voters'], b: Members['voters']): boolean => a.join() === b.join();

/** Why the leader may not change the members now. */
export function obstacleTo(knows: RaftContext): string | null {
  const { stable, commitIndex, rulesOff } = knows;
  if (leadOf(knows).newcomers !== null) return 'newcomers';
  if (holds(rulesOff, 'one-change-at-a-time') && newestMembership(stable.log).index > commitIndex) return 'change';
  // Otherwise two leaders could start different changes from the same members. Their majorities need not meet, so both could
  // commit (raft-dev, July 2015).
  const hasCommitted = termAt(stable.log, commitIndex) === stable.term;
  return hasCommitted || !holds(rulesOff, 'changes-after-own-commit') ? null : 'own-commit';
}
