import { type ProcessId, processId } from '../../../../engine/kernel/ids';
import type { Vote } from '../messages';
import { weightOf } from '../quorum-verifier';
import type { Ballot, ZooKeeperConfig } from '../state';
import { shortZxid, type Zxid } from '../zxid';

/** The vote of an observer. It loses against every other vote (Long.MIN_VALUE in ZooKeeper). */
export const nullVote: Vote = {
  leader: processId(-1),
  zxid: Number.MIN_SAFE_INTEGER as Zxid,
  electionEpoch: 0,
  peerEpoch: Number.MIN_SAFE_INTEGER,
};

/**
 * Whether a new vote beats the current one: the larger (peerEpoch, zxid, sid) wins (totalOrderPredicate). The epoch
 * comes first: a server that accepted a newer leader has its history, even if another server's log has a larger zxid.
 * The sid only breaks a tie.
 */
export function isBetter(config: ZooKeeperConfig, next: Vote, present: Vote): boolean {
  if (weightOf(config, next.leader) === 0) return false;
  if (next.peerEpoch !== present.peerEpoch) return next.peerEpoch > present.peerEpoch;
  if (next.zxid !== present.zxid) return next.zxid > present.zxid;
  return next.leader > present.leader;
}

/** The order without the rule `most-recent-leads`: the larger sid wins, even with an older log. */
export const isLarger = (config: ZooKeeperConfig, next: Vote, present: Vote): boolean =>
  weightOf(config, next.leader) > 0 && next.leader > present.leader;

/**
 * Whether two ballots support the same vote (Vote.equals). If one is LOOKING, all four fields must be equal. Otherwise
 * the candidate and the epoch must be equal (ZOOKEEPER-1732, ZOOKEEPER-1805). In `received`, the candidate alone is
 * enough, because ZooKeeper stores those ballots without their version.
 */
export function agrees(recorded: Ballot, probe: Ballot, box: 'received' | 'outOfElection'): boolean {
  if (recorded.leader !== probe.leader) return false;
  if (recorded.state === 'LOOKING' || probe.state === 'LOOKING') {
    return (
      recorded.zxid === probe.zxid &&
      recorded.electionEpoch === probe.electionEpoch &&
      recorded.peerEpoch === probe.peerEpoch
    );
  }
  return box === 'received' || recorded.peerEpoch === probe.peerEpoch;
}

/** The servers whose ballots in a box support a vote. */
export function supporters(
  box: Readonly<Record<number, Ballot>>,
  probe: Ballot,
  kind: 'received' | 'outOfElection',
): ProcessId[] {
  const found: ProcessId[] = [];
  for (const sid in box) {
    const ballot = box[sid];
    if (ballot !== undefined && agrees(ballot, probe, kind)) found.push(processId(Number(sid)));
  }
  return found;
}

/** A vote as the facts of a rule. Each name is written out, because every ballot records two votes and computed keys are slow. */
export const voteFacts = {
  own: (vote: Vote) => ({ ownLeader: vote.leader, ownZxid: shortZxid(vote.zxid), ownPeerEpoch: epochIn(vote) }),
  their: (vote: Vote) => ({ theirLeader: vote.leader, theirZxid: shortZxid(vote.zxid), theirPeerEpoch: epochIn(vote) }),
  winning: (vote: Vote) => ({
    winningLeader: vote.leader,
    winningZxid: shortZxid(vote.zxid),
    winningPeerEpoch: epochIn(vote),
  }),
};

const epochIn = ({ peerEpoch }: Vote): number | null => (peerEpoch < 0 ? null : peerEpoch);
