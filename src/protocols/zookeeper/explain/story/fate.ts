import type { Past } from '../../../../engine/contract/story';
import { isShipped } from '../../../../engine/kernel/code';
import type { StepIndex } from '../../../../engine/kernel/ids';
import type { Facts } from '../../../../engine/kernel/protocol';
import { worldAt } from '../../../../engine/kernel/run';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { slice } from '../../../../engine/kernel/vector';
import { nameIn, type World } from '../../../../engine/kernel/world';
import type { Transaction } from '../../model/messages';
import type { ZooKeeper } from '../../model/state';
import { epochOf, shortZxid } from '../../model/zxid';
import { logOf } from '../ensemble';
import { survivors } from './committed';
import { ageOf } from './first-disks';
import { hasWrite, type Lead, overviewOf } from './overview';
import { surprise } from './say';
import { commitsBefore } from './was-committed';

export const isSessionWrite = ({ body }: Transaction): boolean =>
  body.type === 'createSession' || body.type === 'closeSession';

/** Why the death of a leader cannot undo a write, although no leader has committed it. Null if it can, or if a safety rule is off. */
export function whyItSurvives(
  world: World<ZooKeeper>,
  reason: 'willSurvive' | 'unknownButSafe',
  isMeant: (write: Transaction) => boolean = () => true,
): Sentence | null {
  if (!isShipped(world.setup)) return null;
  const { leader, committed } = overviewOf(world);
  const write = leader === null ? survivors(world, committed).findLast(isMeant) : undefined;
  return write === undefined ? null : surprise(reason, { zxid: shortZxid(write.zxid) });
}

/**
 * What a new leader means for the writes that the old one had not committed. Null if there were none, or if a safety rule is
 * off: then a crash can still change it.
 */
export function fateOfWrites(
  past: Past<ZooKeeper>,
  step: StepIndex,
  { id, role: { summary }, context: { stable } }: Lead,
): { readonly kind: 'survives' | 'lost'; readonly values: Facts } | null {
  if (!isShipped(past.setup)) return null;
  const before = worldAt(past, step - 1);
  const wasCommitted = commitsBefore(past, step);
  const isOpen = ({ zxid }: Transaction): boolean => wasCommitted(zxid) === 'no';
  const told = (kind: 'survives' | 'lost', writes: readonly Transaction[]) => {
    const { zxid } = writes[0] as Transaction;
    const values = {
      name: nameIn(before, id),
      count: writes.length,
      zxid: shortZxid(zxid),
      ...ageOf(past.setup, zxid),
    };
    return { kind, values };
  };
  const { length } = overviewOf(before).committed;
  const kept = [...slice(stable.history, length)].filter(isOpen);
  if (kept.length > 0) return told('survives', kept);
  // A write of an older epoch was already lost in an earlier election.
  const others = before.processes.map((server) =>
    [...slice(logOf(server), length)].filter(
      ({ zxid }) => epochOf(zxid) >= summary.currentEpoch && !hasWrite(stable.history, zxid),
    ),
  );
  const lost = others.reduce(
    (most, writes) => ((writes.at(-1)?.zxid ?? 0) > (most.at(-1)?.zxid ?? 0) ? writes : most),
    [],
  );
  return lost.length > 0 && lost.every(isOpen) ? told('lost', lost) : null;
}
