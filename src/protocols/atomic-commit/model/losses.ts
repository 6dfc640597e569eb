import type { Losses } from '../../../engine/kernel/protocol';
import { type Stable, valueIn } from './records';
import type { AtomicCommit } from './state';

/** A record takes along what was written with it: `prepared` its undo and redo, and `commit` the new balance. */
function withoutLastRecord(disk: Stable): Stable {
  const { balance, log } = disk;
  const lost = log.at(-1);
  if (lost === undefined) return disk;
  const rest = log.slice(0, -1);
  if (lost.type === 'commit') return { balance: valueIn(rest, lost.tx, 'undo') ?? balance, log: rest };
  if (lost.type !== 'prepared') return { balance, log: rest };
  return { balance, log: rest.filter(({ tx, type }) => tx !== lost.tx || (type !== 'undo' && type !== 'redo')) };
}

export const losses: Losses<AtomicCommit> = {
  record: { kinds: ['coordinator', 'participant'], plural: 'records', without: withoutLastRecord },
};
