import type { ActKind } from '../../../../engine/contract/claim-kinds';
import type { Claim as AnyClaim } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Zxid } from '../../model/zxid';

/** What the story can tell besides plain acts. The tests demand a check against the world for each. */
export const claimKinds = [
  'start.new',
  'start.equal',
  'start.differ',
  'votes',
  'best',
  'outdated',
  'enough',
  'counted',
  'unled',
  'awaitsDisk',
  'elected',
  'promised',
  'joins',
  'fetched',
  'listed',
  'twoQuorums',
  'ownQuorum',
  'sync.equal',
  'sync.hasAll',
  'sync.missing',
  'hole',
  'ranOver',
  'sync.drop',
  'sync.dropped',
  'sync.replace',
  'sync.again',
  'sync.snapshot',
  'sync.empty',
  'serves',
  'survives',
  'lost',
  'follows',
  'observes',
  'proposed',
  'pending',
  'unheard',
  'several',
  'regained',
  'banned',
  'join.starts',
  'join.asks',
  'join.behind',
  'join.ahead',
  'cutOff',
  'committed',
  'onlyCommitted',
  'unsafe',
  'refused',
  'reads',
  'answeredEarly',
  'oldData',
  'notServing',
  'notReady',
  'unknown',
  'dropsRequest',
  'lastAcks',
  'stranded',
  'silent',
  'misled',
  'givesUp',
  'trial',
  'noticed',
  'disconnects',
  'stepsDown',
  'exits',
  'allDown',
  'tooFew',
  'noSide',
  'unanswered',
] as const;

export type ClaimKind = (typeof claimKinds)[number] | ActKind | 'broken';

export interface Claim extends AnyClaim<ClaimKind> {
  /** Of `counted`: the server that has got the votes. */
  readonly candidate?: ProcessId;
  /** Of `votes`: the candidates that have more than one vote. */
  readonly backed?: readonly ProcessId[];
  /** Of `best`: it leads only by its id, and a server with a larger one is about to vote. */
  readonly isProvisional?: boolean;
  /** Of a late synchronization and of `follows`: all servers that rejoin, if there are several. */
  readonly rejoining?: Rejoining | undefined;
  /** Of `unsafe`: the write that too few disks have. */
  readonly zxid?: Zxid;
}

/** Servers that join a serving leader after the same act. */
export interface Rejoining {
  readonly leader: string;
  readonly names: readonly string[];
  /** Whether one of them has a larger id than the leader. */
  readonly hasLargerId: boolean;
  /** Whether all of them serve by now. */
  readonly isDone: boolean;
}
