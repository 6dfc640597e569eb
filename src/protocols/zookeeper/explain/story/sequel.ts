import type { Past } from '../../../../engine/contract/story';
import { nameIn, processOf } from '../../../../engine/kernel/world';
import type { ZooKeeper } from '../../model/state';
import { counterOf } from '../../model/zxid';
import { isSettled } from '../dialect/settled';
import { placeOf } from '../ensemble';
import { overviewOf } from './overview';

/** The write with which earlier releases tested a new leader. Their links contain it, and not all of them mark it as added. */
export function sequel(past: Past<ZooKeeper>): readonly string[] {
  const { world } = past.head;
  const { leader, config } = overviewOf(world);
  if (leader === null || counterOf(leader.role.lastProposed) > config.initialCounter || !isSettled(past)) return [];
  const follower = config.voters.find((id) => id !== leader.id && placeOf(processOf(world, id))?.phase === 'broadcast');
  const { epoch } = leader.role;
  return [`${nameIn(world, follower ?? leader.id)} create /epoch-${epoch} "${epoch}"`];
}
