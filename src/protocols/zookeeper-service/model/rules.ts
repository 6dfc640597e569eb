import type { RuleId } from '../../../engine/kernel/protocol';
import { rulesOf } from '../../shared/rules';

/** The rules that clients rely on. For each one, a test finds a broken invariant without it. */
const safety = {
  // Without it, a client that moves to a slow server sees the past.
  'refuses-newer-client': 'ZooKeeperServer.processConnectRequest (lastZxidSeen)',
  // Without it, a client does not see its own write.
  'reads-wait-for-writes': 'CommitProcessor.run (pendingRequests)',
  // Without it, a late write from the old server of a client overwrites a newer one.
  'only-owner-writes': 'SessionTrackerImpl.checkSession (SessionMovedException)',
  // Without it, a lock is never released.
  'close-deletes-ephemerals': 'PrepRequestProcessor (closeSession); DataTree.killSession',
  // Without it, a session creates an ephemeral znode that nobody deletes (ZOOKEEPER-1208).
  'closing-session-refuses': 'SessionTrackerImpl.checkSession (isClosing)',
  // Without it, a client reads new data and believes that nothing has changed.
  'event-before-reply': 'DataTree.processTxn (triggerWatch); FinalRequestProcessor',
  // Without it, a client that has moved waits forever.
  'watches-set-again': 'ClientCnxn.primeConnection; DataTree.setWatches',
  // Without it, two writes that expect the same version both succeed.
  'checks-open-changes': 'PrepRequestProcessor.getRecordForPath (outstandingChanges)',
  // Without it, a server that restarts skips what has changed during its snapshot.
  'snapshot-names-its-start': 'FileTxnSnapLog.save (lastProcessedZxid); FileTxnSnapLog.restore',
  // Without it, the old members and the new ones can each have a leader.
  'reconfig-needs-both': 'SyncedLearnerTracker.hasAllQuorums; Leader.propose',
} as const;

const decisions = {
  'timeout-negotiated': 'ZooKeeperServer.processConnectRequest',
  'session-unknown': 'Leader.revalidateSession; ZooKeeperServer.finishSessionInit',
  'session-silent': 'SessionTrackerImpl.run; ExpiryQueue',
  'session-upgraded': 'QuorumZooKeeperServer.checkUpgradeSession',
  'connection-refused': 'ZooKeeperServer.processConnectRequest; NIOServerCnxnFactory.doAccept',
  'packet-too-large': 'NIOServerCnxn.readLength (jute.maxbuffer)',
  'call-forwarded': 'FollowerRequestProcessor; ObserverRequestProcessor',
  'call-answered': 'FinalRequestProcessor',
  'sync-waits': 'Leader.processSync',
  'watch-missed-change': 'DataTree.setWatches',
  'watch-not-allowed': 'NIOServerCnxn.process (checkACL)',
  'server-chosen': 'StaticHostProvider.next',
  'server-silent': 'ClientCnxn.SendThread.run (readTimeout, connectTimeout)',
  'outcome-unknown': 'ClientCnxn.conLossPacket',
} as const;

export type ServiceSafetyRule = keyof typeof safety;
export type ServiceRule = ServiceSafetyRule | keyof typeof decisions;

export const serviceRules = rulesOf(safety, decisions);

export const obeys = ({ rulesOff }: { readonly rulesOff: readonly RuleId[] }, rule: ServiceSafetyRule): boolean =>
  rulesOff.length === 0 || !rulesOff.includes(rule);
