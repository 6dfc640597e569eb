import type { Duration, Instant, MessageId, ProcessId } from './ids';
import type { ProtocolTypes } from './protocol';
import type { Range } from './world';

/** What the user or a script does to the world. Only acts have no cause. */
export type Act<P extends ProtocolTypes> =
  /** With `voters`, the process counts only these from now on, whatever the others count. */
  | { readonly type: 'start'; readonly process: ProcessId; readonly voters?: readonly ProcessId[] }
  /** Kills the process. Its host closes its connections, so its peers notice at once. */
  | { readonly type: 'crash'; readonly process: ProcessId }
  /** The host loses power. Its peers receive nothing, and the messages that it was sending are lost. */
  | { readonly type: 'die'; readonly process: ProcessId }
  /** Its connections stay open, so its peers notice a pause only by their own timers. */
  | { readonly type: 'pause' | 'resume'; readonly process: ProcessId }
  /** Replaces the disk with an empty one. If the process is running, this kills it. */
  | { readonly type: 'wipe'; readonly process: ProcessId }
  /** Like `wipe`, but the disk loses only one of the protocol's `losses`, `count` times over. */
  | { readonly type: 'forget'; readonly process: ProcessId; readonly what: string; readonly count?: number }
  /** Cuts every link between different groups. Processes that no group names stay connected to each other. */
  | {
      readonly type: 'partition';
      readonly groups: readonly (readonly ProcessId[])[];
      /** It also heals the links within each group, so that a process can change sides in one act. */
      readonly heals?: true;
    }
  | { readonly type: 'cut'; readonly from: ProcessId; readonly to: ProcessId; readonly bothWays: boolean }
  /** Heals all links if `who` is empty. One process means all its links, and two mean the links between them. */
  | { readonly type: 'heal'; readonly who: readonly ProcessId[] }
  /** To lose one packet of a stream, `drop` must close it. `deliverNow` also delivers the packets before this one. */
  | { readonly type: 'drop' | 'duplicate' | 'deliverNow'; readonly message: MessageId }
  | { readonly type: 'delay'; readonly message: MessageId; readonly by: number }
  /** This act and the next two change both directions of the link, but not the packets in flight. */
  | { readonly type: 'latency'; readonly from: ProcessId; readonly to: ProcessId; readonly range: Range }
  | { readonly type: 'loss'; readonly from: ProcessId; readonly to: ProcessId; readonly share: number }
  | { readonly type: 'slowLink'; readonly from: ProcessId; readonly to: ProcessId; readonly factor: number }
  /** This act and the next one do not change a write or a timer that has already started. */
  | { readonly type: 'slowDisk'; readonly process: ProcessId; readonly factor: number }
  | { readonly type: 'skew'; readonly process: ProcessId; readonly factor: number }
  /** Fires a running timer after this time instead of its own. Zero means now. */
  | { readonly type: 'timer'; readonly process: ProcessId; readonly timer: P['timer']; readonly after: Duration }
  /** While it is on, no message arrives without `deliverNow`, and no timer fires without `timer`. */
  | { readonly type: 'byHand'; readonly isOn: boolean }
  | {
      readonly type: 'request';
      readonly process: ProcessId;
      readonly request: P['request'];
      /** An earlier release added it, to test a new leader. */
      readonly isAdded?: true;
    };

/** Whether the act takes something from a disk. */
export const erasesDisk = <P extends ProtocolTypes>(
  act: Act<P>,
): act is Extract<Act<P>, { readonly type: 'wipe' | 'forget' }> => act.type === 'wipe' || act.type === 'forget';

/** Whether the act starts a process with its own list of voters. */
export const forcesVoters = <P extends ProtocolTypes>(act: Act<P>): boolean =>
  act.type === 'start' && act.voters !== undefined;

/** Whether the act breaks what every protocol assumes: that disks keep their data, and that any two majorities meet. */
export const breaksAssumptions = <P extends ProtocolTypes>(act: Act<P>): boolean =>
  erasesDisk(act) || forcesVoters(act);

/** Whether the process of the act is down afterwards. */
export const stopsProcess = <P extends ProtocolTypes>(
  act: Act<P>,
): act is Extract<Act<P>, { readonly type: 'crash' | 'die' | 'wipe' | 'forget' }> =>
  act.type === 'crash' || act.type === 'die' || erasesDisk(act);

/** An act, and the instant at which it happens. Everything due before that instant happens first. */
export interface Intervention<P extends ProtocolTypes> {
  readonly at: Instant;
  readonly act: Act<P>;
}

export type Refusal =
  | 'noSuchProcess'
  | 'alreadyUp'
  | 'notUp'
  | 'notPaused'
  | 'alreadyDown'
  | 'noSuchMessage'
  | 'noSuchTimer'
  | 'noSuchLoss'
  /** The packet waits for a cut link, so it has no arrival time that could change. */
  | 'heldByCut'
  /** TCP never delivers a message twice. */
  | 'onStream'
  | 'noOwnVoters'
  | 'badVoters'
  | 'callFailed'
  | 'notWithCode'
  | 'sameProcess'
  | 'tooManyRequests'
  | 'outOfRange';
