import { lastingDelay, peersInReach } from '../../../../engine/contract/round-trips';
import type { Awaited, Timeouts } from '../../../../engine/contract/timeouts';
import { isByHand } from '../../../../engine/kernel/by-hand';
import { isRunning, processOf, type Running, type World } from '../../../../engine/kernel/world';
import { lacksLeader, ofTypes } from '../../../shared/faults/timeouts';
import { majority } from '../../../shared/quorum';
import { isJoint } from '../../model/members';
import type { RaftMessage } from '../../model/messages';
import type { Raft } from '../../model/state';
import { membersOf, type Server, stableOf, stateOf, termOf, wouldVote } from '../cluster';
import { campaigning } from './key-sentences';
import { receipts } from './receipts';

export const timeouts: Timeouts<Raft> = {
  isTimeout: (timer) => timer === 'electionTimeout',
  awaitedBy: (self, _, world) => (self.state.context.role.type === 'candidate' ? votes : heartbeat)(self, world),
  roundKinds: [...campaigning, 'stepsDown', 'winsLate', 'keepsAsking'],
  lacks: (past) =>
    lacksLeader(past, {
      isServed: receipts.availability?.(past.head.world) === 'writable',
      milestone: 'leaderElected',
    }),
};

const setting = 'electionTimeout';

/** Whether the links and disks keep the votes for this candidate away until its timeout is over, however long that is drawn. */
export function isTooSlow(world: World<Raft>, candidate: Server | undefined): boolean {
  if (!isRunning(candidate) || isByHand(world)) return false;
  const awaited = votes(candidate, world);
  return awaited !== null && lastingDelay({ world, self: candidate, awaited }, 0) !== null;
}

/** A server that has voted waits for the first heartbeat of its candidate, if that has won. */
function heartbeat(self: Running<Raft>, world: World<Raft>): Awaited<Raft> | null {
  const { leader, stable, config } = self.state.context;
  const id = leader ?? stable.votedFor;
  const peer = id === null ? undefined : processOf(world, id);
  if (peer === undefined || stateOf(peer) !== 'leader' || termOf(peer) !== stable.term) return null;
  const isAppend = ofTypes('AppendEntries', 'InstallSnapshot');
  const awaited = {
    what: 'heartbeat',
    setting,
    from: [peer.id],
    need: 1,
    awaits: (message: RaftMessage): boolean => isAppend(message) && message.term === stable.term,
    needsDisk: config.heartbeatsWait,
  } as const;
  return leader === null ? { ...awaited, asks: ofTypes('Vote') } : awaited;
}

function votes(self: Running<Raft>, world: World<Raft>): Awaited<Raft> | null {
  const { role, stable, config } = self.state.context;
  const members = membersOf(world, self.id);
  // Two majorities are no matter of one count.
  if (role.type !== 'candidate' || isJoint(members)) return null;
  const isPreVote = stateOf(self) === 'preCandidate';
  const from = members.voters.filter((id) => id !== self.id && role.votes[id] !== true);
  function refusalOf(peer: Server): 'rival' | 'other' | null {
    const { term, votedFor } = stableOf(peer);
    if (!isPreVote && term >= stable.term && votedFor !== null && votedFor !== self.id) return 'rival';
    return role.type === 'candidate' && role.votes[peer.id] === false ? 'other' : null;
  }
  const need = majority(members.voters.length) - (members.voters.length - from.length);
  function whyHopeless(): 'taken' | 'outdated' | null {
    const peers = peersInReach({ world, self, awaited });
    const isWon = peers.some((peer) => stateOf(peer) === 'leader' && termOf(peer) === stable.term);
    if (isWon && peers.filter((peer) => refusalOf(peer) !== 'rival').length < need) return 'taken';
    const election = isPreVote ? 'next' : 'current';
    const willing = peers.filter((voter) => wouldVote(world, { voter, candidate: self }, election));
    return willing.length < need ? 'outdated' : null;
  }
  const awaited: Awaited<Raft> = {
    what: 'votes',
    setting,
    from,
    need,
    asks: ofTypes(isPreVote ? 'PreVote' : 'RequestVote'),
    awaits: (message) =>
      isPreVote ? message.type === 'PreVoteReply' : message.type === 'Vote' && message.term >= stable.term,
    needsDisk: !isPreVote,
    refusalOf,
    whyHopeless,
    range: config.electionTimeout,
    // A voter saves the new term, and then its vote.
    round: { writesFirst: !isPreVote, peerWrites: 2 },
  };
  return awaited;
}
