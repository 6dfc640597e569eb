import type { Act } from '../kernel/act';
import type { InFlight } from '../kernel/agenda';
import type { MessageId, ProcessId, RequestId } from '../kernel/ids';
import type { Facts, ProtocolTypes } from '../kernel/protocol';
import type { Sentence } from '../kernel/sentence';
import type { Step, Trace } from '../kernel/trace';
import type { Process, World } from '../kernel/world';
import type { Fate, Heard } from './receipt';

/** The moments of the usual request at which a fault teaches something. It has no outcomes: those come from running the machines. */
export interface CrashTable<P extends ProtocolTypes = ProtocolTypes> {
  /** In the order of time. */
  readonly points: readonly CrashPoint<P>[];
  /** The moments at which a process dies that is not in charge. Each has a `victim`. */
  readonly followers?: { readonly role: 'follower' | 'participant'; readonly points: readonly CrashPoint<P>[] };
  /** What texts call the request. */
  readonly request: 'write' | 'transfer' | 'proposal' | 'order';
  /** The id of a table that compares more faults of this protocol, as in `#table=ID`. */
  readonly comparison?: string;
  /** After the leader's death, a repair would settle nothing. Only the next request shows the result. */
  readonly needsNextRequest?: true;
  /** The page suggests it at the end of a run, until the user has seen its point. */
  readonly question?: {
    readonly asks: Sentence;
    /** The id of the point that it plays. */
    readonly point: string;
    /** `struck` is the id of the point whose fault is the last act of the run. */
    isDue(world: World<P>, struck: string | null): boolean;
  };
  /** What a process has made of the request. Null if it takes no part, such as a client. */
  stateOf(process: Process<P>, progress: Progress<P>, fate: Fate | null): MemberState | null;
  /** Whether a protocol that decides only once has done so. */
  isDecided?(past: Trace<P>): boolean;
  /** "Try again" sends the request up to this much later. */
  retryWithinMs?(config: P['config']): number;
}

export interface CrashPoint<P extends ProtocolTypes = ProtocolTypes> {
  /** Links contain it, so never change it. */
  readonly id: string;
  /** It completes "C dies when". The name of a cut says who is cut off. */
  readonly name: Sentence;
  /**
   * Tells the fault while the point plays, if the story would not say how far the request has got. It gets the `name` of the victim,
   * the `count` of disks that have the request, and one other `holder`.
   */
  readonly headline?: Sentence;
  /** More values for the headline, as they are just after the fault. */
  headlineValues?(past: Trace<P>): Facts;
  /** Tells the restart of the victim, if the story would not say what it finds on its disk. It gets the `name` of the victim. */
  readonly restartHeadline?: Sentence;
  /** Neighbours in one phase have the same object. */
  readonly phase: CrashPhase;
  /** `die` cuts the power, which also loses the messages on their way. `cut` isolates the participant that Split would. */
  readonly fault: 'crash' | 'die' | 'cut';
  /** The follower that the fault strikes, or null if there is none. It is asked after each step. Without this, the leader dies. */
  victim?(progress: Omit<Progress<P>, 'victim'>): ProcessId | null;
  /** The fault strikes after the first step at which this is true. */
  when(progress: Progress<P>): boolean;
  /** Whether this message must not arrive before the fault. */
  delays?(packet: InFlight<P>, progress: Progress<P>): boolean;
  /** Kill plays this point on an idle cluster. */
  readonly isStar?: true;
  /** The protocol does not guarantee its outcome. */
  readonly varies?: boolean;
  /** Whether it does in this cluster, because every quorum that is left has the request. */
  isCertainIn?(world: World<P>): boolean;
  /** Replaces “inconsistent” if the request takes effect, and only the rule for the victim's restart undoes that. */
  readonly restartFlaw?: Sentence;
  /** The id of another point, if both are the same moment in this cluster. Then only that one is listed. */
  sameAs?(world: World<P>): string | null;
  /** Replaces `name` in a cluster where that would be false or unclear. */
  nameIn?(world: World<P>): Sentence | null;
}

/** Who dies: the process that is in charge, or another one. */
export type CrashRole = 'leader' | 'follower';

export const roleOf = ({ victim }: CrashPoint): CrashRole => (victim === undefined ? 'leader' : 'follower');

export const allPoints = ({ points, followers }: CrashTable): readonly CrashPoint[] => [
  ...points,
  ...(followers?.points ?? []),
];

/** Whether the sequel of a point is another request, and not a repair. */
export const needsNextRequest = (table: CrashTable, role: CrashRole): boolean =>
  table.needsNextRequest === true && role === 'leader';

export interface CrashPhase {
  readonly name: Sentence;
  /** From here on, no crash can undo the request. */
  readonly isDecided: boolean;
}

/** How far a request has got. */
export interface Progress<P extends ProtocolTypes = ProtocolTypes> {
  readonly request: RequestId;
  /** The world just after the request, and the current one. */
  readonly first: World<P>;
  readonly world: World<P>;
  /** From that of the request on. */
  readonly steps: readonly Step<P>[];
  /** The process that is in charge of the request. */
  readonly leader: ProcessId;
  /** The process that the fault strikes. */
  readonly victim: ProcessId;
  /** How often the user has chosen "Try again". */
  readonly attempt: number;
}

/** `saved`: the request is on its disk, which says nothing about a decision. `none`: it has no record of it. */
export type MemberState = 'blocked' | 'committed' | 'aborted' | 'saved' | 'none';

/** What is true of the request when the cluster has come to rest. */
export interface Aftermath {
  readonly heard: Heard;
  /** Null if it is undecided. */
  readonly fate: Fate | null;
  /** The running processes that take part. */
  readonly members: readonly { readonly id: ProcessId; readonly name: string; readonly state: MemberState }[];
}

export interface CrashOutcome {
  /** The name of the process that dies, or is cut off. */
  readonly victim: string;
  readonly during: Aftermath;
  /** What happens between `during` and `after`. */
  readonly sequel: 'restart' | 'heal' | 'nextRequest';
  readonly after: Aftermath;
}

/** No menu offers a delay of this length. So a story knows the delays of a crash point, also in a link or a lecture. */
const holdBackMicros = 10_001;

export const holdBack = (message: MessageId): Act<ProtocolTypes> => ({ type: 'delay', message, by: holdBackMicros });

export const isHoldBack = <P extends ProtocolTypes>(act: Act<P>): boolean =>
  act.type === 'delay' && act.by === holdBackMicros;
