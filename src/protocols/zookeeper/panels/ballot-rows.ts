import { type ProcessId, processId } from '../../../engine/kernel/ids';
import { supporters } from '../model/election/vote';
import { isQuorum, quorumSize } from '../model/quorum-verifier';
import type { Ballot, Election, ServerContext } from '../model/state';

export type Box = 'received' | 'outOfElection';

export interface BallotRow {
  readonly voter: ProcessId;
  readonly ballot: Ballot;
  /** Whether it counts for what this server proposes. */
  readonly supports: boolean;
  readonly change: 'same' | 'new' | 'changed';
}

/** The ballots of one box by sender, each with its change in the last step. */
export function ballotRows(box: Box, election: Election, before: Election | null): readonly BallotRow[] {
  const counted = new Set(supportersIn(box, election));
  return Object.entries(election[box]).map(([sid, ballot]) => {
    const voter = processId(Number(sid));
    const earlier = before === null ? ballot : before[box][voter];
    const change = earlier === undefined ? 'new' : sameBallot(earlier, ballot) ? 'same' : 'changed';
    return { voter, ballot, supports: counted.has(voter), change };
  });
}

/**
 * The voters whose ballots count for a server's proposal or decision. A proposal counts ballots of looking servers. A
 * decision to join an existing leader counts ballots of servers that already have a role.
 */
function supportersIn(box: Box, { round, proposal, decided, [box]: ballots }: Election): readonly ProcessId[] {
  if (decided === null) return supporters(ballots, { ...proposal, electionEpoch: round, state: 'LOOKING' }, box);
  return supporters(ballots, { ...decided, state: box === 'received' ? 'LOOKING' : 'FOLLOWING' }, box);
}

const sameBallot = (a: Ballot, b: Ballot): boolean =>
  a === b ||
  (a.leader === b.leader &&
    a.zxid === b.zxid &&
    a.electionEpoch === b.electionEpoch &&
    a.peerEpoch === b.peerEpoch &&
    a.state === b.state);

/** The votes for a server's proposal. `need` is null if votes have different weights. */
export interface Tally {
  readonly have: number;
  readonly need: number | null;
  readonly isQuorum: boolean;
}

export function tally({ election, config }: Pick<ServerContext, 'election' | 'config'>): Tally {
  const votersIn = (box: Box): readonly ProcessId[] =>
    supportersIn(box, election).filter((sid) => config.voters.includes(sid));
  const [received, outOfElection] = [votersIn('received'), votersIn('outOfElection')];
  const counted = isQuorum(config, outOfElection) && !isQuorum(config, received) ? outOfElection : received;
  return {
    have: counted.length,
    need: config.groups === null ? quorumSize(config) : null,
    isQuorum: isQuorum(config, counted),
  };
}
