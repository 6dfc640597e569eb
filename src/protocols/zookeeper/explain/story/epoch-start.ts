import type { Past } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Facts } from '../../../../engine/kernel/protocol';
import { toArray } from '../../../../engine/kernel/vector';
import type { ZooKeeper } from '../../model/state';
import { epochOf, shortZxid, type Zxid } from '../../model/zxid';

/** Where a server has a zxid such as 2.0 from, which no card shows. A leader takes it when it begins to serve, and a snapshot passes it on. */
export function epochStartOf({ milestones }: Pick<Past<ZooKeeper>, 'milestones'>, id: ProcessId, zxid: Zxid): Facts {
  const epoch = epochOf(zxid);
  const hasLed = toArray(milestones).some(
    ({ milestone, process, facts }) => milestone === 'serving' && process === id && facts.epoch === epoch,
  );
  return { zxid: shortZxid(zxid), epoch, hasLed };
}
