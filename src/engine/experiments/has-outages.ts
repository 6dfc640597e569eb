import type { ProtocolEntry } from '../contract/entry';

/** The protocols that have a leader to kill, each with the setting that is the period of its heartbeats. */
export const heartbeatKeys: Readonly<Record<string, string>> = { zookeeper: 'tickTime', raft: 'heartbeat' };

/** A protocol that only adds clients to another has the servers of that one. */
export const serversOf = (entry: ProtocolEntry): ProtocolEntry => entry.replaced ?? entry;

export const hasOutages = (entry: ProtocolEntry): boolean => serversOf(entry).protocol.id in heartbeatKeys;

/** How often `outage` kills the leader of the user's own cluster. */
export const ownRuns = 100;
