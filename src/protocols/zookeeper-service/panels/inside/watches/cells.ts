import type { Translate } from '../../../../../engine/i18n/translator';
import type { Instant } from '../../../../../engine/kernel/ids';
import { type Look, looks } from '../../../../../ui/views/inside/colours';
import type { QueueItem } from '../../../../../ui/views/inside/queues';
import { shortPath, withoutZeros } from '../../../explain/overview';
import type { WatchKind } from '../../../model/calls';
import type { Entry, WatchEvent, WatchRow } from './watch-rows';

/** The class behind each column. A narrow sheet has `server` in place of `data` and `children`. */
export const classNames = {
  data: 'DataTree.dataWatches',
  children: 'DataTree.childWatches',
  server: 'WatchManager',
  wire: 'WatcherEvent',
  client: 'ZKWatchManager',
  waiting: 'EventThread.waitingEvents',
  running: 'ClientCnxn.EventThread',
} as const;
export type Column = keyof typeof classNames;

export interface Cell {
  readonly items: readonly QueueItem[];
  /** What it says without items. */
  readonly empty: string;
  readonly isChanged: boolean;
}

const tableNames: Readonly<Record<WatchKind, string>> = {
  data: 'dataWatches',
  exists: 'existWatches',
  children: 'childWatches',
  persistent: 'persistentWatches',
  recursive: 'persistentRecursiveWatches',
};

/** A row in words and chips. */
export function cellsOf(row: WatchRow, now: Instant, t: Translate): Readonly<Record<Column, Cell>> {
  const { server, client, onServer, inClient } = row;
  const empty = t('inside-watches.empty');
  const tableCell = (entries: readonly Entry[], noteOf: (entry: Entry) => string): Cell => ({
    items: entries.map((entry) =>
      entryItem(entry, { owner: `${server.id} ${client.id}`, suffix: ` → ${client.name}`, note: noteOf(entry) }, t),
    ),
    empty:
      server.status === 'down'
        ? t('inside-watches.down', { name: server.name })
        : t('inside-watches.noneFor', { name: client.name }),
    isChanged: entries.some(({ change }) => change !== null),
  });
  const inTable = (name: WatchKind): Cell =>
    tableCell(
      onServer.filter(({ table }) => table === name),
      ({ isLasting }) => (isLasting ? t('inside-watches.stays') : ''),
    );
  const lasting = onServer.filter(({ isLasting }) => isLasting);
  const isInBoth = ({ isLasting, table, path, change }: Entry): boolean =>
    isLasting && lasting.some((other) => other.table !== table && other.path === path && other.change === change);
  const events = (list: readonly WatchEvent[], look: Look, note: string): readonly QueueItem[] =>
    list.map(({ type, path }) => ({
      key: `${client.id} ${type} ${path}`,
      text: `${type} ${withoutZeros(path)}`.trim(),
      short: { text: `${type.replace(/^Node/, '')} ${shortPath(path)}`.trim() },
      note,
      look,
      isRound: true,
    }));
  const { entries = [], waiting = [], running, busyUntil, changed } = inClient ?? {};
  const busy =
    busyUntil == null ? '' : t('inside-watches.busy', { seconds: (Math.max(0, busyUntil - now) / 1e6).toFixed(1) });
  return {
    data: inTable('data'),
    children: inTable('children'),
    server: tableCell(
      onServer.filter((entry) => entry.table === 'data' || !isInBoth(entry)),
      (entry) => (isInBoth(entry) ? t('inside-watches.both') : tableNames[entry.table]),
    ),
    wire: { items: events(row.travelling, looks.ink, ''), empty: linkText(row, t), isChanged: false },
    client: {
      items: entries.map((entry) =>
        entryItem(entry, { owner: String(client.id), suffix: '', note: tableNames[entry.table] }, t),
      ),
      empty: inClient
        ? empty
        : t(`inside-watches.${client.status === 'down' ? 'down' : 'moved'}`, { name: client.name }),
      isChanged: entries.some(({ change }) => change !== null),
    },
    waiting: {
      items: events(waiting, looks.outline, t('inside-watches.waits')),
      empty,
      isChanged: changed === 'waiting',
    },
    running: {
      items: events(running ? [running] : [], looks.ink, busy),
      empty: t('inside-watches.idle'),
      isChanged: changed === 'running',
    },
  };
}

function entryItem(
  { table, path, change }: Entry,
  { owner, suffix, note }: Readonly<Record<'owner' | 'suffix' | 'note', string>>,
  t: Translate,
): QueueItem {
  const isGone = change !== null && change !== 'set';
  const isLongName = !isGone && (table === 'persistent' || table === 'recursive');
  return {
    key: `${owner} ${table} ${path}`,
    text: withoutZeros(path) + suffix,
    note: isGone ? t(`inside-watches.${change}`) : note,
    short: { text: shortPath(path) + suffix, ...(isLongName && { note: table }) },
    look: isGone ? looks.absent : looks.grey,
    isStruck: isGone,
  };
}

function linkText({ link, server, client }: WatchRow, t: Translate): string {
  if (link !== 'open') return t(`inside-watches.link.${link}`);
  const paused = [server, client].find(({ status }) => status === 'paused');
  return paused ? t('inside-watches.paused', { name: paused.name }) : '';
}
