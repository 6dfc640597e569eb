import type { System } from '../../logs/system';
import { raftLogs } from '../../protocols/raft-logs';
import { zookeeperLogs } from '../../protocols/zookeeper-logs';

/** The products whose real logs Ensemble reads. Their runs cannot be built, checked or saved, so they are not among the protocols. */
export const systems: readonly System[] = [zookeeperLogs, raftLogs];
