import type { ProcessId } from '../../../../../engine/kernel/ids';
import { supporters } from '../../../model/election/vote';
import { isQuorum, isVoter } from '../../../model/quorum-verifier';
import type { Ballot, ServerContext } from '../../../model/state';

export interface Tally {
  readonly box: 'received' | 'outOfElection';
  /** Negative while an observer has no vote. */
  readonly candidate: ProcessId;
  readonly supporters: readonly ProcessId[];
  /** The server itself might not have noticed it. */
  readonly isQuorum: boolean;
}

/** The box that decides for a server, and the ballots in it that count. */
export function tally({ self, election, config }: Pick<ServerContext, 'self' | 'election' | 'config'>): Tally {
  const { decided, proposal, round, outOfElection } = election;
  const count = (box: Tally['box'], probe: Ballot): Tally => {
    const agreeing = supporters(election[box], probe, box).filter((sid) => isVoter(config, sid));
    return { box, candidate: probe.leader, supporters: agreeing, isQuorum: isQuorum(config, agreeing) };
  };
  const own = count('received', { ...(decided ?? proposal), electionEpoch: round, state: 'LOOKING' });
  if (decided !== null) {
    const settled: Ballot = { ...decided, state: 'FOLLOWING' };
    return [own, count('received', settled), count('outOfElection', settled)].find((each) => each.isQuorum) ?? own;
  }
  if (election.hasCountedQuorum || !isJoining({ self, election })) return own;
  const counts = Object.values(outOfElection).map((ballot) => count('outOfElection', ballot));
  return counts.sort((a, b) => b.supporters.length - a.supporters.length)[0] ?? own;
}

/** Followers that notice a crash late also leave ballots in `outOfElection`. Those stay there while the election goes on. */
function isJoining({ self, election }: Pick<ServerContext, 'self' | 'election'>): boolean {
  const { received, outOfElection } = election;
  const looks = (sid: string): boolean => Number(sid) !== self && received[Number(sid)]?.state === 'LOOKING';
  const hearsLeader = Object.entries(outOfElection).some(([sid, { state }]) => state === 'LEADING' && !looks(sid));
  return hearsLeader || !Object.keys(received).some(looks);
}
