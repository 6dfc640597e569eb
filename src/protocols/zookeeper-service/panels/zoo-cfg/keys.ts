import type { Feature } from '../../model/state';

/** The numbers of zoo.cfg. They have the same names in a scenario. */
export const numberKeys = [
  ...(['tickTime', 'initLimit', 'syncLimit', 'minSessionTimeout', 'maxSessionTimeout', 'maxClientCnxns'] as const),
  ...(['snapCount', 'commitLogCount', 'snapshotSizeFactor'] as const),
];

/** The settings whose name in ZooKeeper differs from that in a scenario. */
export const renamed = {
  whitelist: '4lw.commands.whitelist',
  superDigest: 'DigestAuthenticationProvider.superDigest',
  readOnlyMode: 'readonlymode.enabled',
  maxBuffer: 'jute.maxbuffer',
  checkInterval: 'znode.container.checkIntervalMs',
} as const;

export const keyOf = (name: string): string => Object.entries(renamed).find(([own]) => own === name)?.[1] ?? name;

/** The words for on and off. ZooKeeper compares two of its switches with `yes` or `no`. */
export const wordsOf = (feature: Feature): readonly [on: string, off: string] =>
  feature === 'leaderServes' || feature === 'skipACL' ? ['yes', 'no'] : ['true', 'false'];

/** Settings of a real zoo.cfg that mean nothing in the simulation. */
export const isIgnored = (key: string): boolean =>
  /^(?:(?:autopurge|admin|ssl|quorum|metricsProvider|authProvider|audit)\..+|(?:secureC|c)lientPort(?:Address)?)$/.test(
    key,
  ) ||
  [
    ...['dataDir', 'dataLogDir', 'preAllocSize', 'globalOutstandingLimit', 'electionAlg', 'cnxTimeout', 'peerType'],
    ...['quorumListenOnAllIPs', 'serverCnxnFactory', 'sslQuorum', 'maxCnxns', 'forceSync', 'syncEnabled'],
    ...['tcpKeepAlive', 'portUnification', 'dynamicConfigFile', 'snapSizeLimitInKb', 'txnLogSizeLimitInKb'],
    ...['observerMasterPort', 'connectToLearnerMasterLimit', 'fsync.warningthresholdms', 'snapshot.trust.empty'],
  ].includes(key);
