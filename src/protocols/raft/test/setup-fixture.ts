import { milliseconds, processId } from '../../../engine/kernel/ids';
import type { Setup } from '../../../engine/kernel/world';
import { readSetup } from '../explain/dialect/setup-reader';
import { membersOf } from '../model/members';
import { raft } from '../model/protocol';
import type { Raft, RaftConfig } from '../model/state';

/** A cluster of `servers`, of which the first `voters` are members at the start. */
export function setupOf(
  servers: number,
  { seed = 1, voters = servers, ...change }: Partial<RaftConfig> & { readonly seed?: number; readonly voters?: number },
  rulesOff: readonly string[] = [],
): Setup<Raft> {
  const ids = Array.from({ length: servers }, (_, i) => processId(i + 1));
  const config: RaftConfig = {
    ...readSetup({}).value.config,
    members: membersOf(ids.slice(0, voters)),
    ...change,
  };
  return {
    ...{ protocol: 'raft', seed, config, start: 'all', rulesOff },
    processes: ids.map((id) => ({ id, name: `S${id}`, kind: 'server', stable: raft.emptyStable(config) })),
    timing: { latency: [milliseconds(2), milliseconds(10)], disk: [milliseconds(1), milliseconds(4)] },
  };
}
