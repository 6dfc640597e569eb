import type { ProcessId, RequestId } from '../../../../engine/kernel/ids';
import type { ChartEvent } from '../../../shared/machine/events';
import type { Knowledge } from '../../../shared/turn';
import type { Quorums } from '../quorums';

export type Role = 'participant' | 'leader' | 'acceptor';
/** What an instance of Paxos chooses: the vote of one participant. */
export type Value = 'prepared' | 'aborted';
export type Decision = 'commit' | 'abort';

export interface Vote {
  readonly ballot: number;
  readonly value: Value;
}
/** One entry for each participant, in the order of the configuration. */
export type Votes = readonly (Vote | null)[];
/** The votes that acceptors have reported. */
export type Reports = readonly { readonly from: ProcessId; readonly votes: Votes }[];

/** Every process knows the configuration. Times are in milliseconds. */
export interface CommitConfig {
  /** The first one pays the others. */
  readonly participants: readonly ProcessId[];
  /** Who can lead: first the coordinator, then the acceptors. */
  readonly leaders: readonly ProcessId[];
  /** With majorities, 2F + 1 acceptors survive F failures. If the coordinator is the only acceptor, this is two-phase commit. */
  readonly acceptors: readonly ProcessId[];
  readonly quorums: Quorums;
  /** Whether participants send their votes to all acceptors, or only to one quorum. */
  readonly voteTo: 'majority' | 'all';
  /** Whether the acceptors tell the participants what they have accepted. Otherwise they tell the leader. */
  readonly direct: boolean;
  /** How long a leader waits for answers. */
  readonly timeout: number;
}

export interface CommitStable {
  /** Participant: its money, and its money after a commit. */
  readonly balance: number;
  /** Null: not prepared, or the outcome is known. */
  readonly redo: number | null;
  readonly vote: Value | null;
  /** Null: not known yet. */
  readonly outcome: Decision | null;
  /** Leader: the newest ballot that it has used. */
  readonly used: number;
  /** Acceptor: one promise is for all instances. */
  readonly promised: number;
  readonly votes: Votes;
  /** Its votes in older ballots. Only pictures read this: a chosen vote stays chosen. */
  readonly earlier: readonly Votes[];
}

export type CommitMessage =
  /** The first participant pays this amount to each of the others. */
  | { readonly type: 'BeginCommit'; readonly amount: number }
  /** The coordinator asks each of the other participants for its vote. */
  | { readonly type: 'Prepare'; readonly amount: number }
  /** Phase 2a of ballot 0, which only the participant itself may use. */
  | { readonly type: 'Vote'; readonly value: Value; readonly amount: number }
  /** Phase 2b of any ballot, with the votes of all instances. */
  | { readonly type: 'Accepted'; readonly ballot: number; readonly votes: Votes }
  /** Somebody has waited too long, and asks the next leader to finish. */
  | { readonly type: 'Finish' }
  /** Phases 1a, 1b and 2a of a later ballot, for all instances at once. */
  | { readonly type: 'NewBallot'; readonly ballot: number }
  | { readonly type: 'Promise'; readonly ballot: number; readonly votes: Votes }
  | { readonly type: 'Refused'; readonly ballot: number; readonly promised: number }
  | { readonly type: 'Accept'; readonly ballot: number; readonly values: readonly Value[] }
  | { readonly type: 'Commit' }
  | { readonly type: 'Abort' };

export interface CommitContext extends Knowledge<PaxosCommit> {
  /** Participant: whether it will vote to abort, how often it has asked for an outcome, and who waits for it. */
  readonly refuses: boolean;
  readonly asked: number;
  readonly clients: readonly { readonly id: RequestId; readonly request: CommitRequest }[];
  /** Leader: its ballot, the promises for it, and what it proposes. */
  readonly ballot: number;
  readonly promises: Reports;
  readonly proposal: readonly Value[] | null;
  /** The newest ballot of another leader that it has heard of. */
  readonly seen: number;
  /** Null: this leader does not know the outcome yet. */
  readonly decision: Decision | null;
  /** The newest votes that each acceptor has reported. */
  readonly heard: Reports;
}

export interface CommitSnapshot {
  readonly places: Readonly<Partial<Record<Role, string>>>;
  readonly context: CommitContext;
}

export type CommitRequest =
  { readonly type: 'transfer'; readonly amount: number } | { readonly type: 'refuse' } | { readonly type: 'read' };
export interface CommitResult {
  readonly error: 'NOTAPARTICIPANT' | 'NOTPAYER' | 'FUNDS' | 'TOOLATE' | 'ABORTED' | null;
  readonly value: string | null;
}

export interface PaxosCommit {
  state: CommitSnapshot;
  stable: CommitStable;
  message: CommitMessage;
  timer: 'retry' | 'patience';
  request: CommitRequest;
  result: CommitResult;
  milestone:
    | 'begun'
    | 'requested'
    | 'voted'
    | 'asked'
    | 'prepared'
    | 'promised'
    | 'proposed'
    | 'accepted'
    | 'decided'
    | 'finished'
    | 'saved';
  channel: never;
  config: CommitConfig;
  kind: 'participant' | 'coordinator' | 'acceptor';
}
export type CommitEvent = ChartEvent<PaxosCommit>;
export type Arrival<T extends CommitMessage['type']> = Extract<CommitEvent, { readonly type: T }>;
