import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { nameIn, type World } from '../../../../engine/kernel/world';
import { isQuorum } from '../../model/quorum-verifier';
import type { ZooKeeper } from '../../model/state';
import { overviewOf } from './overview';
import { say } from './say';
import { reachedBy } from './write-claims';

/** The chapter of a server without a leader: the election, or its return if a leader still has a majority. */
export function seeking(world: World<ZooKeeper>, id: ProcessId, lost: ProcessId | null): Sentence {
  const { leader, config } = overviewOf(world);
  return leader === null || (leader.id === lost && !isQuorum(config, reachedBy(world, lost)))
    ? say('chapter.whoLeads')
    : say('chapter.seeks', { name: nameIn(world, id) });
}
