import type { Finding } from '../../../../engine/contract/describe';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { quoteRule } from '../../../shared/answer';
import { hasEpochQuorum } from '../../model/leader-role';
import { isQuorum } from '../../model/quorum-verifier';
import type { LeaderRole, LearnerRole, ServerContext } from '../../model/state';
import { contextOf, isLeaving, placeOf } from '../ensemble';
import { countOf } from './election';
import {
  awaitsDisk,
  diskAtWork,
  finding,
  flightOf,
  general,
  hindrance,
  type Inquiry,
  lastStepOf,
  majority,
  reaches,
  serverOf,
  timerOf,
  twoDigits,
  underWay,
} from './inquiry';

/** What a new leader still needs from a quorum. */
interface Awaited {
  readonly id: 'registered' | 'epochAcks' | 'newLeaderAcks';
  readonly who: readonly ProcessId[];
}

export function awaitedBy(
  { epochIsFixed, registered, epochAcks, newLeaderAcks, serves }: LeaderRole,
  context: ServerContext,
): Awaited | null {
  if (serves) return null;
  if (!epochIsFixed) return { id: 'registered', who: registered };
  return hasEpochQuorum(context) ? { id: 'newLeaderAcks', who: newLeaderAcks } : { id: 'epochAcks', who: epochAcks };
}

/** Why a leader does not serve yet: which quorum it needs, and why the missing servers have not answered. */
export function whyNotServing(inquiry: Inquiry, id: ProcessId): readonly Finding[] {
  const context = contextOf(serverOf(inquiry, id));
  const role = context?.role;
  if (context === null || role?.type !== 'leader') return [];
  const awaited = awaitedBy(role, context);
  if (awaited === null) return [];
  const missing = context.config.voters.filter((sid) => !awaited.who.includes(sid));
  const ms = timerOf(inquiry, id, 'quorumWait');
  return [
    quorumFinding(inquiry, context, role, awaited),
    majority(inquiry),
    ...missing.map((sid) => (sid === id ? ownPart(inquiry, id) : whyMissing(inquiry, id, sid))),
    ...(ms === null ? [] : [finding('establish.givesUp', { name: id, ms })]),
  ];
}

function quorumFinding(inquiry: Inquiry, context: ServerContext, role: LeaderRole, { id, who }: Awaited): Finding {
  const { self, config } = context;
  const elected = lastStepOf(inquiry, self, (step) =>
    reaches(step, id === 'newLeaderAcks' ? 'epochEstablished' : 'leaderElected'),
  );
  const values = {
    name: self,
    have: who.length,
    of: config.voters.length,
    epoch: role.epoch,
  };
  return finding(`establish.${id}`, values, {
    holds: isQuorum(config, who) && who.includes(self),
    count: countOf(context, who),
    step: elected?.index ?? null,
  });
}

const ownPart = (inquiry: Inquiry, id: ProcessId): Finding =>
  diskAtWork(inquiry, id) ?? finding('establish.ownLast', { name: id }, { holds: false });

const isOfQuorum = ({ type }: { readonly type: string }): boolean => type !== 'NOTIFICATION' && type !== 'PING';

/** Why one server has not sent the answer that its leader needs next. */
export function whyMissing(inquiry: Inquiry, leader: ProcessId, sid: ProcessId): Finding {
  const apart = hindrance(inquiry, sid, leader);
  if (apart !== null) return apart;
  const server = serverOf(inquiry, sid);
  const context = contextOf(server);
  const place = placeOf(server);
  if (context === null || place === null) return finding('isDown', { who: [sid] }, { holds: false });
  if (isLeaving(server)) return awaitsDisk(sid);
  if (place.state === 'LOOKING')
    return finding('leader.wants', { who: [sid], leader: context.election.proposal.leader }, { holds: false });
  if (context.role?.type !== 'learner' || context.role.leader !== leader)
    return finding('leader.follows', { who: [sid], leader: context.currentVote.leader }, { holds: false });
  return (
    whyLate(inquiry, leader, sid, context.role) ?? finding('establish.waits', { who: [sid], leader }, { holds: false })
  );
}

/** Null if the learner only waits for its leader. */
function whyLate(inquiry: Inquiry, leader: ProcessId, sid: ProcessId, role: LearnerRole): Finding | null {
  if (role.connection === null) return finding('join.notConnected', { who: [sid], leader }, { holds: false });
  const going = flightOf(inquiry, leader, sid, isOfQuorum);
  if (going !== null) return underWay(inquiry, going);
  const writes = role.owed.length > 0 ? diskAtWork(inquiry, sid) : null;
  if (writes !== null) return writes;
  const coming = flightOf(inquiry, sid, leader, isOfQuorum);
  return coming === null ? null : underWay(inquiry, coming);
}

/** Why a learner does not serve yet: the next message or disk write that it needs, and what its leader still needs for that. */
export function whyNotUpToDate(inquiry: Inquiry, id: ProcessId): readonly Finding[] {
  const role = contextOf(serverOf(inquiry, id))?.role;
  if (role?.type !== 'learner') return [];
  const { leader, epoch, accepted, connection, owed } = role;
  const ms = timerOf(inquiry, id, 'readTimeout');
  const message = epoch === 0 ? 'LEADERINFO' : accepted ? 'UPTODATE' : 'NEWLEADER';
  const writes = owed.length > 0 ? diskAtWork(inquiry, id) : null;
  const next =
    connection === null
      ? [finding('join.notConnected', { who: [id], leader }, { holds: false }), general('question.join.tries')]
      : writes === null
        ? [finding('join.awaits', { name: id, leader, message }, { holds: false }), general(`question.join.${message}`)]
        : [writes, quoteRule(inquiry.world, 'zookeeper', accepted ? 'sync-on-disk-first' : 'accepted-epoch-on-disk')];
  return [
    ...next,
    ...whatTheLeaderAwaits(inquiry, id, role),
    ...(ms === null ? [] : [finding('join.givesUp', { name: id, ms })]),
  ];
}

/** Why a learner still waits for its leader: the network, or a quorum that the leader needs first. */
function whatTheLeaderAwaits(inquiry: Inquiry, id: ProcessId, role: LearnerRole): readonly Finding[] {
  const { leader } = role;
  const apart = hindrance(inquiry, leader, id);
  if (apart !== null) return [apart];
  const context = contextOf(serverOf(inquiry, leader));
  if (context?.role?.type !== 'leader') return [finding('join.leaderDoesNotLead', { leader }, { holds: false })];
  const late = whyLate(inquiry, leader, id, role);
  const awaited = awaitedBy(context.role, context);

  return [
    ...(late === null ? [] : [late]),
    ...(awaited === null ? [] : [quorumFinding(inquiry, context, context.role, awaited)]),
  ];
}

/** Why a leader without a quorum still leads: it gives its followers some time to answer. */
export function whyStillLeads(inquiry: Inquiry, id: ProcessId): readonly Finding[] {
  const context = contextOf(serverOf(inquiry, id));
  const role = context?.role;
  if (context === null || role?.type !== 'leader') return [];
  const { config } = context;
  const ms = timerOf(inquiry, id, 'tick');
  const others = config.voters.filter((sid) => sid !== id);
  return [
    finding('leads.unaware', { name: id }, { holds: false }),
    finding('leads.limit', { limit: config.syncLimit, seconds: (config.syncLimit * config.tickTime) / 1000 }),
    ...others.flatMap((sid) => hindrance(inquiry, sid, id) ?? []),
    ...(ms === null
      ? []
      : [
          finding('leads.counts', {
            name: id,
            ms: twoDigits(ms + (Number.isInteger(role.tick) ? config.tickTime / 2 : 0)),
          }),
        ]),
  ];
}
