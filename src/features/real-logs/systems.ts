import { raftLogs } from './etcd';
import type { System } from './model/system';
import { zookeeperLogs } from './zookeeper';

/** The products whose real logs Ensemble reads. Their runs cannot be built, checked or saved, so they are not among the protocols. */
export const systems: readonly System[] = [zookeeperLogs, raftLogs];
