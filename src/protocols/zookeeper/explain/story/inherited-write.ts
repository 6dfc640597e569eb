import type { Past } from '../../../../engine/contract/story';
import { isShipped } from '../../../../engine/kernel/code';
import { worldAt } from '../../../../engine/kernel/run';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { last, toArray } from '../../../../engine/kernel/vector';
import { nameIn, processOf } from '../../../../engine/kernel/world';
import type { ZooKeeper } from '../../model/state';
import { shortZxid } from '../../model/zxid';
import { contextOf } from '../ensemble';
import { isSessionWrite } from './fate';
import type { Lead } from './overview';
import { surprisingFact } from './say';

/** Says that the last write of the old leader has survived, if a fault came before its COMMIT had reached the new one. */
export function inheritedWrite(past: Past<ZooKeeper>, step: number, { id, context }: Lead): Sentence | null {
  const { history } = context.stable;
  const write = last(history);
  if (!isShipped(past.setup) || write === undefined || isSessionWrite(write)) return null;
  const zxid = shortZxid(write.zxid);
  const latest = toArray(past.milestones).findLast(
    (each) => each.step < step && (each.milestone === 'committed' || each.milestone === 'serving'),
  );
  if (latest?.milestone !== 'committed' || latest.facts.zxid !== zxid) return null;
  const fault = toArray(past.interventions).find(
    (each) => latest.step < each.step && each.step < step && each.act.type !== 'request',
  );
  const then = contextOf(processOf(worldAt(past, (fault?.step ?? step) - 1), id));
  return then !== null && then.committed < history.length
    ? surprisingFact('inherited', { name: nameIn(past, id), zxid })
    : null;
}
