import type { ConnectionId, ProcessId, RequestId } from '../../../engine/kernel/ids';
import type { Facts, RuleId } from '../../../engine/kernel/protocol';
import type { Vector } from '../../../engine/kernel/vector';
import type { DataTree, ReadRequest, WriteRequest } from './data/data-tree';
import type { ErrorCode } from './data/errors';
import type { Outstanding } from './data/prepare-request';
import type {
  Notification,
  Origin,
  Packet,
  ServerState,
  Snapshot,
  Transaction,
  Vote,
  ZooKeeperMessage,
} from './messages';
import type { Epoch, Zxid } from './zxid';

/** The configuration that all servers share (zoo.cfg). Times are in milliseconds, limits in ticks. */
export interface ZooKeeperConfig {
  readonly voters: readonly ProcessId[];
  readonly observers: readonly ProcessId[];
  /** While a reconfiguration is open: the old voters and the new ones. Then `voters` has both. */
  readonly joint?: readonly (readonly ProcessId[])[];
  /** Voting groups (group.N) and weights (weight.N). Null if a simple majority decides. */
  readonly groups: readonly (readonly ProcessId[])[] | null;
  readonly weights: Readonly<Record<number, number>>;
  readonly tickTime: number;
  readonly initLimit: number;
  readonly syncLimit: number;
  /** After about this many transactions, a server takes a snapshot and starts a new log file. */
  readonly snapCount: number;
  /** How many committed proposals stay in memory for DIFF. ZKDatabase keeps one more. */
  readonly commitLogCount: number;
  /** The minimum of `commitLogCount`. It is 500 in ZooKeeper. Lower it to see SNAP after a few transactions. */
  readonly commitLogFloor: number;
  /** The leader reads the log for DIFF only up to this share of the snapshot's size. Negative means never. */
  readonly snapshotSizeFactor: number;
  /** The rule for truncation. `3.4` truncates even if the log of the leader goes on in another epoch. */
  readonly syncRule: '3.5' | '3.4';
  /** Not in ZooKeeper: the cure for ZOOKEEPER-1549. A leader sends SNAP if TRUNC would not remove all that it should. */
  readonly safeTruncation: boolean;
  /** Not in ZooKeeper: discovery as in the Zab paper. Any server can be elected, and it fetches the best history. */
  readonly variant?: 'paper';
  /** The counter of the first zxid (zookeeper.testingonly.initialZxid). Set it to see a rollover. */
  readonly initialCounter: number;
}

/** The state on disk. */
export interface Stable {
  /** The highest epoch that this server promised to a leader (f.p in the Zab paper). */
  readonly acceptedEpoch: Epoch;
  /** The epoch of the last leader whose NEWLEADER it accepted (f.a). */
  readonly currentEpoch: Epoch;
  /** All transactions of this server, oldest first, including those in its snapshot (h.f). */
  readonly history: Vector<Transaction>;
  readonly snapshot: {
    readonly zxid: Zxid;
    readonly tree: DataTree;
    /** How many of `history` it contains. */
    readonly length: number;
  };
  /** The log files, oldest first. Transactions before them are in the snapshot. */
  readonly files: readonly LogFile[];
}
/** A transaction log file: the part of `history` from one position up to another. */
export interface LogFile {
  readonly from: number;
  readonly to: number;
}

/** A vote with the state of its sender. */
export interface Ballot extends Vote {
  readonly state: ServerState;
}

/** The current election, or the last one (FastLeaderElection). */
export interface Election {
  /** The logical clock. It is not on disk. */
  readonly round: number;
  readonly proposal: Vote;
  /** Its first proposal in this round: itself. */
  readonly initial: Vote;
  /** Ballots of this round, by sender (recvset). */
  readonly received: Readonly<Record<number, Ballot>>;
  /** Ballots of servers that are not looking, by sender (outofelection). */
  readonly outOfElection: Readonly<Record<number, Ballot>>;
  /** Whether the last count has found a quorum for the proposal. Not every ballot causes a count. */
  readonly hasCountedQuorum: boolean;
  /** The current wait for a message in milliseconds. It doubles up to 60 s. */
  readonly wait: number;
  /** The vote that won. Null until then. */
  readonly decided: Vote | null;
}

/**
 * A peer in the election (QuorumCnxManager), with its queued message and the last one, which a new connection repeats.
 */
export interface ElectionPeer {
  readonly connection: ConnectionId | null;
  readonly dialling: boolean;
  readonly queued: Notification | null;
  readonly lastSent: Notification | null;
}

/** A client's write that this server has not answered yet. */
export interface PendingRequest {
  readonly id: RequestId;
  readonly request: WriteRequest;
  readonly error: ErrorCode | null;
}

/** How the leader synchronized a learner (QuorumPeer.SyncMode). */
export type SyncMode = 'DIFF' | 'TRUNC' | 'SNAP';

/** The state of a follower or an observer (Learner, Follower, Observer). */
export interface LearnerRole {
  readonly type: 'learner';
  readonly leader: ProcessId;
  readonly connection: ConnectionId | null;
  /** Whether the leader has closed that connection. */
  readonly isClosed: boolean;
  readonly tries: number;
  readonly epoch: Epoch;
  readonly syncMode: SyncMode | null;
  /** Whether transactions go to the log during synchronization. If not, a snapshot writes them to disk later. */
  readonly writesLog: boolean;
  readonly needsSnapshot: boolean;
  /** packetsNotLogged of Learner.syncWithLeader. */
  readonly unlogged: readonly Transaction[];
  /** packetsCommitted of Learner.syncWithLeader. */
  readonly committed: readonly Zxid[];
  /** The zxid of the last proposal or inform, to check their order. */
  readonly lastReceived: Zxid;
  /** Packets that wait for the disk: the answer to LEADERINFO, or the ACK of NEWLEADER. */
  readonly owed: readonly OwedPacket[];
  /** Whether it accepted NEWLEADER. From then on it has the leader's history. */
  readonly accepted: boolean;
  /** It has acknowledged the entries of `history` before this position. */
  readonly acked: number;
}
/** A packet that must wait until the disk has written `needs`. */
export interface OwedPacket {
  readonly packet: Packet;
  readonly needs: Stable;
}

/** What the leader knows about one learner (LearnerHandler). */
export interface LearnerHandler {
  readonly connection: ConnectionId;
  /** The read timeout of the connection. */
  readonly timeout: `learnerTimeout.${number}`;
  readonly sid: ProcessId;
  readonly isObserver: boolean;
  readonly stage:
    | 'connected'
    | 'registered'
    | 'epochSent'
    | 'epochAcked'
    | 'newLeaderSent'
    | 'newLeaderAcked'
    | 'upToDate';
  readonly acceptedEpoch: Epoch;
  readonly lastZxid: Zxid;
  readonly currentEpoch: number;
  /** With `safeTruncation`: the oldest zxid to which it can go back. Null if there is none. */
  readonly oldestCut: Zxid | null;
  readonly syncMode: SyncMode | null;
  /** Whether it got SNAP only because it cannot go back far enough. */
  readonly snapReplacesTrunc: boolean;
  /** Whether it receives new proposals or informs. */
  readonly isForwarding: boolean;
  /** To count for the quorum, the learner must send something before this tick ends. */
  readonly ackDeadline: number;
  readonly acked: Zxid;
  /** The proposal whose ACK the leader watches for, and the tick in which it was sent (SyncLimitCheck). */
  readonly unacked: { readonly zxid: Zxid; readonly tick: number } | null;
}

/** A proposal without a quorum (Leader.Proposal). */
export interface Proposal {
  readonly txn: Transaction;
  readonly acks: readonly ProcessId[];
}

/** The state of a leader (Leader). */
export interface LeaderRole {
  readonly type: 'leader';
  readonly epoch: Epoch;
  readonly epochIsFixed: boolean;
  /** The voters that have sent their accepted epoch (connectingFollowers). */
  readonly registered: readonly ProcessId[];
  /** The voters that have acknowledged the new epoch (electingFollowers). */
  readonly epochAcks: readonly ProcessId[];
  readonly newLeaderAcks: readonly ProcessId[];
  /** Its epoch and last zxid when it started to lead. No follower may be more recent (StateSummary). */
  readonly summary: { readonly currentEpoch: Epoch; readonly lastZxid: Zxid };
  /** Only in the paper: the best history of a follower so far, if it beats the leader's. Then `summary` describes it. */
  readonly best?: { readonly from: ProcessId; readonly history: Snapshot };
  readonly learners: Readonly<Record<number, LearnerHandler>>;
  readonly lastProposed: Zxid;
  /** The tick in which it sent its last proposal. */
  readonly proposedAt: number;
  readonly lastCommitted: Zxid;
  /** Proposals without a quorum, ordered by zxid (outstandingProposals). */
  readonly outstanding: readonly Proposal[];
  /** The changes of all proposals that it has not applied yet (outstandingChanges of ZooKeeperServer). */
  readonly changes: Outstanding;
  /** It counts in halves, because the leader pings twice in a tick. */
  readonly tick: number;
  readonly serves: boolean;
  /** Requests that arrived before it served. */
  readonly waiting: readonly { readonly request: WriteRequest; readonly origin: Origin }[];
  /** Its disk has written the entries of `history` before this position. */
  readonly acked: number;
}

/** Why a server leaves its role and looks for a leader again. */
export type Departure =
  | 'leaderGone'
  | 'leaderUnreachable'
  | 'leaderSilent'
  | 'leaderRefused'
  | 'staleEpoch'
  | 'outOfOrder'
  | 'quorumLost'
  | 'rollover'
  | 'notFollowed'
  | 'ownDisk'
  /** Only in old runs (`earlier-behaviours.ts`). */
  | 'epochTimeout';

/** Everything that a running server knows (the context of its machine). */
export interface ServerContext {
  readonly self: ProcessId;
  readonly isObserver: boolean;
  readonly config: ZooKeeperConfig;
  readonly rulesOff: readonly RuleId[];
  /** The durable state in memory, and the state that the disk has confirmed. */
  readonly stable: Stable;
  readonly durable: Stable;
  /**
   * The newest state that the disk was asked to write. `stable` is ahead of it while the server receives a snapshot.
   */
  readonly asked: Stable;
  /** How many entries of `history` it knows to be committed. */
  readonly committed: number;
  /** The database in memory: the tree, how many entries of `history` it contains, and its last zxid. */
  readonly tree: DataTree;
  readonly applied: number;
  /** How many entries of `history` it had when it last read its disk. The disk does not say which of them are committed. */
  readonly loaded: number;
  readonly lastProcessed: Zxid;
  /** The position in `history` where the committed log starts (ZKDatabase.minCommittedLog). */
  readonly committedFrom: number;
  /** Transactions that the committed log lacks. It has such holes only without the rule `committed-log-complete`. */
  readonly uncached: readonly Zxid[];
  /** Whether the next transaction starts a new log file. */
  readonly opensFile: boolean;
  readonly currentVote: Vote;
  readonly election: Election;
  readonly peers: Readonly<Record<number, ElectionPeer>>;
  readonly role: LearnerRole | LeaderRole | null;
  readonly pending: readonly PendingRequest[];
  /** Why the server must leave its role. The chart's guards read it. */
  readonly departure: Departure | null;
  /** The milestone of a departure that still waits for the disk. */
  readonly milestoneDue: { readonly milestone: 'leaderLost' | 'quorumLost'; readonly facts: Facts } | null;
  /** Its connections to clients, their sessions and their watches. Only the package `zookeeper-service` knows the type. */
  readonly service: unknown;
}

/** A running server: its state in the chart and its context. */
export interface ServerSnapshot {
  readonly value: ServerPlace;
  readonly context: ServerContext;
}
/** The active state of the chart, such as `{ leading: 'broadcast' }`. */
export type ServerPlace =
  | { readonly looking: 'gathering' | 'finalizing' }
  | { readonly following: ZabPhase }
  | { readonly observing: ZabPhase }
  | { readonly leading: ZabPhase }
  | { readonly leaving: Shutdown };
/** A server has left this role, and waits for its disk. */
export type Shutdown = 'followerShutdown' | 'observerShutdown' | 'leaderShutdown';
/** QuorumPeer.ZabState. */
export type ZabPhase = 'discovery' | 'synchronization' | 'broadcast';

export type ZooKeeperRequest = WriteRequest | ReadRequest;
/** The reply to a client: an error or a value, and the zxid in the reply's header. */
export interface ZooKeeperResult {
  readonly error: ErrorCode | null;
  readonly zxid: Zxid;
  readonly value: string | null;
}

export type ZooKeeperTimer =
  | ('notification' | 'finalize' | 'tick' | 'quorumWait' | 'readTimeout' | 'reconnect')
  // A leader has one for each learner.
  | `learnerTimeout.${number}`;
export type ZooKeeperMilestone =
  | 'electionStarted'
  | 'leaderElected'
  | 'epochEstablished'
  | 'synced'
  | 'upToDate'
  | 'serving'
  | 'proposed'
  | 'committed'
  | 'quorumLost'
  | 'leaderLost'
  | 'answered'
  | 'exited';

/** The types of ZooKeeper for the kernel. */
export interface ZooKeeper {
  state: ServerSnapshot;
  stable: Stable;
  message: ZooKeeperMessage;
  timer: ZooKeeperTimer;
  request: ZooKeeperRequest;
  result: ZooKeeperResult;
  milestone: ZooKeeperMilestone;
  channel: 'election' | 'quorum';
  config: ZooKeeperConfig;
  kind: 'participant' | 'observer';
}
