import type { JSX } from 'react';
import { useWords } from '../../../../../engine/i18n/use-words';
import { colours, eraLooks, type Look, looks } from '../../../../../ui/views/inside/colours';
import { Arrow, Label, Panel, type Rect, Ring } from '../../../../../ui/views/inside/parts';
import { type Queue, Queues } from '../../../../../ui/views/inside/queues';
import { Tappable } from '../../../../../ui/views/inside/tappable';
import { shortPath } from '../../../explain/overview';
import { type Cell, type Column, classNames } from './cells';
import type { WatchRow } from './watch-rows';

export interface ShownRow extends WatchRow {
  readonly cells: Readonly<Record<Column, Cell>>;
}

interface Layout {
  readonly size: number;
  /** The server ends and the client starts here. */
  readonly wire: readonly [from: number, to: number];
  /** The room for the names of a server and a client. */
  readonly names: readonly [server: number, client: number];
  readonly columns: readonly { readonly column: Column; readonly x: number; readonly width: number }[];
}

const wide: Layout = {
  size: 15,
  wire: [356, 556],
  names: [38, 38],
  columns: [
    { column: 'data', x: 38, width: 154 },
    { column: 'children', x: 197, width: 154 },
    { column: 'client', x: 594, width: 242 },
    { column: 'waiting', x: 852, width: 173 },
    { column: 'running', x: 1041, width: 173 },
  ],
};

const narrow: Layout = {
  size: 13,
  wire: [122, 218],
  names: [25, 26],
  columns: [
    { column: 'server', x: 25, width: 93 },
    { column: 'client', x: 244, width: 87 },
  ],
};

interface TableProps {
  readonly rows: readonly ShownRow[];
  /** The first row, with the gap below it. */
  readonly first: Rect;
  readonly isNarrow: boolean;
}

const gap = 4;
const fieldOf = (column: Column): string => classNames[column].replace(/.*\./, '');

/** The servers on the left, their clients on the right, and the events between them. */
export function WatchTable({ rows, first, isNarrow }: TableProps): JSX.Element {
  const t = useWords();
  const layout = isNarrow ? narrow : wide;
  const { size, columns, wire } = layout;
  const placed = rows.map((row, i) => ({
    row,
    box: { ...first, y: first.y + i * first.height, height: first.height - gap },
  }));
  const cells = placed.flatMap(({ row, box }) =>
    columns
      .filter(({ column }) => row.inClient !== null || (column !== 'waiting' && column !== 'running'))
      .map(({ column, x, width }) => ({
        column,
        cell: row.cells[column],
        box: { x, width, y: box.y + gap, height: box.height - 2 * gap },
      })),
  );
  const travelling = placed.map(({ row, box }) => ({
    area: { x: wire[0] + 6, y: box.y + box.height / 2 - 10, width: wire[1] - wire[0] - 18, height: 20 },
    items: isNarrow ? [] : row.cells.wire.items,
    leavesRight: true,
  }));
  return (
    <>
      <Label
        x={(wire[0] + wire[1]) / 2}
        y={first.y - 12}
        text={t('inside-watches.direction')}
        room={wire[1] - wire[0] - 14}
        anchor="middle"
        colour={colours.dim}
      />
      {placed.map(({ row, box }, i) => (
        <g key={box.y}>
          {rows[i - 1]?.server.id !== row.server.id && (
            <PartyPanel
              box={{
                ...box,
                width: wire[0] - box.x,
                height: rows.filter(({ server }) => server.id === row.server.id).length * first.height - gap,
              }}
              name={row.server.name}
              room={layout.names[0]}
              look={{ up: eraLooks(row.server.epoch).soft, paused: looks.grey, down: looks.absent }[row.server.status]}
            />
          )}
          <PartyPanel
            box={{ ...box, x: wire[1], width: box.x + box.width - wire[1] }}
            name={row.client.name}
            room={layout.names[1]}
            look={row.inClient ? looks.grey : looks.absent}
          />
          <Connection row={row} y={box.y + box.height / 2} layout={layout} />
        </g>
      ))}
      {cells.map(({ column, cell, box }) => (
        <g key={`${column} ${box.y}`}>
          {(column === 'waiting' || column === 'running') && (
            <Arrow points={[box.x - 16, box.x].map((x) => [x, box.y + box.height / 2])} />
          )}
          <CellBox cell={cell} box={box} size={size} />
        </g>
      ))}
      <Queues queues={[...cells.toReversed().map(queueOf), ...travelling]} size={size} />
      {columns.map(({ column, x, width }) => (
        <g key={column}>
          <Label
            x={isNarrow ? x + width : x + 5}
            y={first.y - 12}
            text={fieldOf(column)}
            anchor={isNarrow ? 'end' : 'start'}
            isBold
          />
          <Tappable
            x={x}
            y={first.y - 22}
            width={width}
            height={22 + rows.length * first.height}
            name={classNames[column]}
            sentence={t(`inside-watches.about.${column}`)}
          />
        </g>
      ))}
    </>
  );
}

interface PartyProps {
  readonly box: Rect;
  readonly name: string;
  readonly room: number;
  readonly look: Look;
}

const PartyPanel = ({ box, name, room, look }: PartyProps): JSX.Element => (
  <>
    <Panel {...box} look={look} />
    <Label x={box.x + room / 2} y={box.y + box.height / 2} text={name} room={room - 4} anchor="middle" isBold />
  </>
);

/** A narrow one has no room for a chip, so it has its first event in two lines. */
function Connection({
  row,
  y,
  layout,
}: {
  readonly row: ShownRow;
  readonly y: number;
  readonly layout: Layout;
}): JSX.Element {
  const [from, to] = layout.wire;
  const [event, ...later] = row.travelling;
  const colour = row.link === 'cut' ? colours.bad : event ? colours.ink : colours.faint;
  const label = { x: (from + to) / 2, room: to - from - 4, size: layout.size, anchor: 'middle' } as const;
  const hasEvent = event !== undefined;
  return (
    <>
      {(row.link !== 'none' || hasEvent) && (
        <Arrow
          points={layout.wire.map((x) => [x, y])}
          colour={colour}
          isDashed={row.link !== 'open'}
          isBold={hasEvent}
          hasHead={hasEvent}
        />
      )}
      {!(hasEvent && layout === narrow) && (
        <Label {...label} y={y - (hasEvent ? 20 : 11)} text={row.cells.wire.empty} colour={colours.dim} />
      )}
      {hasEvent && layout === narrow && (
        <>
          <Label {...label} y={y - 12} text={event.type.replace(/^Node(?=Children|Data)/, '')} isBold />
          <Label {...label} y={y + 12} text={shortPath(event.path) + (later.length > 0 ? ` +${later.length}` : '')} />
        </>
      )}
    </>
  );
}

interface PlacedCell {
  readonly cell: Cell;
  readonly box: Rect;
}

const queueOf = ({ cell, box }: PlacedCell): Queue => ({
  items: cell.items,
  area: { ...box, x: box.x + 5, width: box.width - 10 },
});

const CellBox = ({ cell, box, size }: PlacedCell & { readonly size: number }): JSX.Element => (
  <>
    <Panel {...box} radius={6} />
    {cell.isChanged && <Ring {...box} radius={6} />}
    {cell.items.length === 0 && (
      <Label
        x={box.x + box.width / 2}
        y={box.y + box.height / 2}
        text={cell.empty}
        room={box.width - 6}
        size={size}
        anchor="middle"
        colour={colours.dim}
      />
    )}
  </>
);

export const threadHeight = 58;

/** The EventThread of one client, below a narrow table. */
export function ThreadStrip({ row, y }: { readonly row: ShownRow; readonly y: number }): JSX.Element {
  const t = useWords();
  const cells = (['waiting', 'running'] as const).map((column, i) => ({
    column,
    cell: row.cells[column],
    box: { x: 112, y: y + 3 + 27 * i, width: 219, height: 24 },
  }));
  return (
    <>
      <PartyPanel
        box={{ x: 1, y, width: 334, height: threadHeight - 1 }}
        name={row.client.name}
        room={28}
        look={looks.grey}
      />
      {cells.map(({ column, cell, box }) => (
        <g key={column}>
          <Label x={30} y={box.y + 12} text={fieldOf(column)} size={narrow.size} />
          <CellBox cell={cell} box={box} size={narrow.size} />
          <Tappable {...box} name={classNames[column]} sentence={t(`inside-watches.about.${column}`)} />
        </g>
      ))}
      <Queues queues={cells.toReversed().map(queueOf)} size={narrow.size} />
    </>
  );
}
