import type { Past } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { actorOf } from '../../../../engine/kernel/run';
import type { Step } from '../../../../engine/kernel/trace';
import { toArray } from '../../../../engine/kernel/vector';
import type { ZooKeeper } from '../../model/state';

/** Whether TRUNC has left a write in the log of a server. As a leader, it might not send that write to its followers. */
export const hasKeptWrite = ({ violations, steps }: Past<ZooKeeper>, id: ProcessId): boolean =>
  violations.length > 0 && toArray(steps).some((step) => actorOf(step) === id && keepsWrite(step));

export const keepsWrite = ({ effects }: Step<ZooKeeper>): boolean =>
  effects.some((effect) => effect.type === 'because' && effect.rule === 'kept-after-truncation');
