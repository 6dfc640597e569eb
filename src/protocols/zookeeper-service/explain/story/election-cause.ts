import type { Cause } from '../../../../engine/contract/cause';
import { processOf } from '../../../../engine/kernel/world';
import { contextOf } from '../../../zookeeper/explain/ensemble';
import { best } from '../../../zookeeper/explain/story/election-claims';
import { serversIn } from '../../model/servers-only';
import type { Event } from './event';

/** Why a new leader has won. A story that began with clients has no earlier claim about the votes. */
export function electionCause({ world, actor }: Event): Cause | undefined {
  // The comparison knows only the voters of the setup.
  if (world.setup.config.features.reconfigEnabled) return undefined;
  const servers = serversIn(world);
  const round = contextOf(processOf(servers, actor))?.election.round;
  const voters = servers.setup.config.voters.filter((id) => {
    const election = contextOf(processOf(servers, id))?.election;
    return election?.proposal.leader === actor && election.round === round;
  });
  return best(servers, voters, actor)?.cause;
}
