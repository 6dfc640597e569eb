import type { LogEntry, LogRow, Logs } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { at, sharedLength } from '../../../../engine/kernel/vector';
import type { World } from '../../../../engine/kernel/world';
import { logEntries } from '../../../shared/log-entries';
import { allOrOnly, cachedRow } from '../../../shared/story';
import type { TxnBody } from '../../model/data/data-tree';
import { savedPart } from '../../model/data/log-files';
import type { Transaction } from '../../model/messages';
import type { ZooKeeper } from '../../model/state';
import { epochOf, shortZxid } from '../../model/zxid';
import { contextOf, type Server } from '../ensemble';
import { isTyped } from '../typed-entry';
import { hasWrite, isKnownTo } from './overview';
import { receivedAfter } from './place';
import { say } from './say';

/** Words that replace the command of a transaction. */
type Naming = (txn: Transaction) => Sentence;

const noWords: Sentence = { id: 'story.plain', values: { text: '' } };

/** A slot is a position in the history, so that two zxids that compete for it stand one above the other. */
export const logs = (world: World<ZooKeeper>, only?: ProcessId, nameOf?: Naming): Logs => ({
  slotName: say('logs.slot'),
  committedName: say('logs.committed'),
  labelId: 'zookeeper.story.logs.label',
  rows: allOrOnly(world, only).map((server) => rowOf(server, world, nameOf)),
});

function rowOf(server: Server, world: World<ZooKeeper>, nameOf?: Naming): LogRow {
  const context = contextOf(server);
  const saved = savedPart(server.disk.stable, world.setup.rulesOff);
  const stable = context?.stable ?? saved;
  const { history, snapshot, files } = stable;
  const received = receivedAfter(context, history);
  const length = history.length + received.length;
  const txnAt = (slot: number): Transaction => at(history, slot) ?? (received[slot - history.length] as Transaction);
  let known = length;
  while (known > 0 && !isKnownTo(server, known - 1, txnAt(known - 1).zxid, world)) known--;
  return cachedRow(stable, [server.id, saved, known, length, received.at(-1), nameOf === undefined], () => {
    const drawn = {
      setup: world.setup,
      key: `${server.id} ${nameOf === undefined}`,
      log: history,
      settled: Math.min(known, sharedLength(history, saved.history)),
      // After a truncation, the disk has the end of the log until it has written the change.
      length: Math.max(length, saved.history.length),
    };
    const entries = logEntries(drawn, (slot): LogEntry => {
      const txn = slot < length ? txnAt(slot) : (at(saved.history, slot) as Transaction);
      const { zxid, body } = txn;
      return {
        command: commandOf(body),
        label: shortZxid(zxid),
        era: epochOf(zxid),
        where: slot >= length ? 'missing' : slot < history.length && hasWrite(saved.history, zxid) ? 'disk' : 'memory',
        committed: slot < known,
        ...('path' in body && { writes: body.path }),
        ...(nameOf && { called: nameOf(txn) }),
        ...(isTyped(txn) && { called: noWords }),
      };
    });
    // A snapshot hides only the transactions that no log file has.
    const covered = Math.min(snapshot.length, files[0]?.from ?? length);
    const last = entries[covered - 1];
    return { id: server.id, snapshot: last ? { ...last, length: covered } : null, entries: entries.slice(covered) };
  });
}

export function commandOf(body: TxnBody): string {
  if (body.type === 'setData') return `set ${body.path} ${body.data ?? ''}`.trim();
  if (body.type === 'error') return body.error;
  if (body.type === 'multi') return body.parts.map(commandOf).join(', ') || body.type;
  return 'path' in body ? `${body.type} ${body.path}` : body.type;
}
