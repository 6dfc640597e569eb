import type { ProtocolEntry } from '../contract/entry';
import { assert } from '../kernel/assert';
import type { Work } from '../runs/work';
import type { Fields } from './chart-spec';
import { commonTiming } from './experiment';
import { type Recording, runSettled, startRecording, withLines } from './recording';

/** A cluster that experiments compare with others. The same process leads in every run. */
export interface ComparedCluster {
  readonly fields: Fields;
  /** The commands after which it settles with this leader. */
  readonly start: readonly string[];
  readonly leader: string;
  readonly others: readonly string[];
  readonly write: string;
}

const followers = ['S1', 'S2', 'S3', 'S4'];

export const zookeeperCluster: ComparedCluster = {
  fields: { protocol: 'zookeeper', servers: 5 },
  start: [],
  leader: 'S5',
  others: followers,
  write: 'S5 create /x "1"',
};

export const raftCluster = (config?: Fields): ComparedCluster => ({
  fields: { protocol: 'raft', servers: 5, ...(config && { config }) },
  start: ['run until S5 boots', 'timer S5 electionTimeout in 0ms', 'run leaderElected'],
  leader: 'S5',
  others: followers,
  write: 'S5 set x 1',
});

export const commitCluster = (protocol: string, participants: number, config?: Fields): ComparedCluster => ({
  fields: { protocol, participants, ...(config && { config }) },
  start: [],
  leader: 'C',
  others: Array.from({ length: participants }, (_, i) => `P${i + 1}`),
  write: 'C transfer 10',
});

export function* idleCluster(
  cluster: ComparedCluster,
  seed: number,
  entries: readonly ProtocolEntry[],
): Work<Recording> {
  const begun = withLines(startRecording({ ...cluster.fields, seed, timing: commonTiming }, entries), ...cluster.start);
  const { recording, isReached } = yield* runSettled(begun, 60_000_000);
  assert(isReached, 'a cluster without a fault settles');
  return recording;
}
