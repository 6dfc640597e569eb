import { at, type Vector } from '../../../engine/kernel/vector';
import type { Process } from '../../../engine/kernel/world';
import type { LogSource } from '../../../ui/panels/log-table';
import { contextOf } from '../explain/ensemble';
import { cellOf } from '../explain/portrait';
import type { Transaction } from '../model/messages';
import type { ServerContext, ZooKeeper } from '../model/state';

/** The log of a server, entry by entry. For a server that is down, it is the log on disk. */
export function logSource(process: Process<ZooKeeper>): LogSource {
  const context = contextOf(process);
  const { stable: durable } = process.disk;
  const { history, snapshot } = context?.stable ?? durable;
  // During synchronization, a learner keeps new transactions outside the log until NEWLEADER or UPTODATE.
  const aside = context?.role?.type === 'learner' ? context.role.unlogged : [];
  return {
    process: process.id,
    length: history.length + aside.length,
    snapshotEnd: snapshot.length,
    earlier: 0,
    at: (position) => {
      const txn = at(history, position) ?? aside[position - history.length];
      if (txn === undefined) return null;
      const where = isDurable(durable.history, position, txn) ? 'disk' : 'memory';
      return cellOf(txn, { where, ...marksAt(context, position) });
    },
  };
}

/** After a truncation, the log on disk can have another transaction at this position. */
const isDurable = (history: Vector<Transaction>, position: number, { zxid }: Transaction): boolean =>
  at(history, position)?.zxid === zxid;

function marksAt(context: ServerContext | null, position: number) {
  if (context === null) return { acked: false, committed: false, applied: false };
  const { role, committed, applied } = context;
  return {
    acked: role !== null && position < role.acked,
    committed: position < committed,
    applied: position < applied,
  };
}
