import type { ChartEvent } from '../../shared/machine/events';
import { mustAwaitDisk } from './departure';
import { beats } from './election/election';
import { hasEpochQuorum, leaderOf } from './leader-role';
import { learnerOf } from './learner-role';
import type { ServerContext, ZooKeeper } from './state';

export type ServerEvent = ChartEvent<ZooKeeper>;

/** Every condition of a server, by the names in its machine. */
export const guards = {
  isElectionChannel: (_, event) => event.kind === 'connection' && event.channel === 'election',
  isQuorumChannel: (_, event) => event.kind === 'connection' && event.channel === 'quorum',
  isOwnLeader: (knows, event) =>
    event.kind === 'connection' && event.channel === 'quorum' && event.peer === learnerOf(knows).leader,
  hasQuorumOfVotes: (knows) => knows.election.hasCountedQuorum,
  bringsBetterVote: (knows, event) => event.type === 'NOTIFICATION' && beats(knows, event),
  isElected: (knows) => knows.election.decided?.leader === knows.self,
  othersElected: (knows) => knows.election.decided !== null && !knows.isObserver,
  othersElectedAndObserves: (knows) => knows.election.decided !== null && knows.isObserver,
  mustLeave: (knows) => knows.departure !== null,
  mustLeaveWhileWriting: (knows) => knows.departure !== null && mustAwaitDisk(knows),
  hasWritten: (knows) => !mustAwaitDisk(knows),
  epochAnswered: (knows) => learnerOf(knows).epoch > 0 && learnerOf(knows).owed.length === 0,
  epochHasQuorum: (knows) => hasEpochQuorum(knows),
  quorumHasHistory: (knows) => leaderOf(knows).serves,
  // LearnerHandler takes the first ACK of a learner as its answer to NEWLEADER, even if the zxid is another one.
  awaitsNewLeaderAck: (knows, event) =>
    event.type === 'ACK' && leaderOf(knows).learners[event.from]?.stage === 'newLeaderSent',
} satisfies Readonly<Record<string, (knows: ServerContext, event: ServerEvent) => boolean>>;
