import type { Kind, Measures } from '../../../../ui/layout/measures';
import type { Box, Row, Seat } from '../../../../ui/stage/row';
import type { TimeLayout } from '../../../../ui/views/time/time-layout';

export interface Area {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** A row of clients and small servers, with room for the tree. */
export interface ServiceRow extends Row {
  readonly tree: Area;
  /** Where the znodes end, and the latest writes begin. */
  readonly treeEnd: number;
  /** The upper edge of each server, by its id. */
  readonly serverTops: ReadonlyMap<Box['id'], number>;
  readonly serverSize: number;
  /** The cuts between servers, as a path. */
  readonly rifts: string;
}

/** The upper edge, the lower edge of the clients, that of the whole picture, and the size of a server. */
const edges: Readonly<Record<Kind, readonly [number, number, number, number]>> = {
  laptop: [292, 480, 536, 30],
  projector: [248, 418, 466, 34],
  compact: [184, 336, 378, 25],
  phone: [108, 190, 306, 23],
};

/** The most that a client gets of the width, and that all clients together get. */
const [oneShare, allShare] = [0.205, 0.56];

export function rowOf(
  seats: readonly Seat[],
  { kind, width, margin, spareHeight = 0, lift = 0 }: Measures,
): ServiceRow {
  const [upper, middle, lower, largest] = edges[kind];
  const [highest, clientsEnd, lowest] = [upper - lift, middle - lift, lower - lift];
  const bottom = lowest + spareHeight;
  const isPhone = kind === 'phone';
  // A phone lacks room for messages. Other screens give the spare height to the tree.
  const forSky = isPhone ? spareHeight : 0;
  const [top, foot] = [highest + forSky, clientsEnd + forSky];
  const clients = seats.filter(({ group }) => group === 'clients');
  const servers = seats.filter(({ group }) => group !== 'clients').toSorted((a, b) => a.side - b.side);
  const whole = width - 2 * margin;
  const count = Math.max(clients.length, 1);
  const near = isPhone || count > 6 ? 5 : 14;
  const apart = isPhone ? 4 : count > 2 ? 28 : whole * 0.047;
  // On a phone, the servers stand between the clients, and the tree is below all of them.
  const inColumn = isPhone ? 3 : 1;
  const columns = Math.ceil(servers.length / inColumn);
  const forServers = columns * largest * 1.2;
  const share = isPhone
    ? (whole - forServers - 2 * apart) / Math.max(count, 2)
    : whole * Math.min(oneShare, allShare / count);
  const left = Math.ceil(clients.length / 2);
  const right = clients.length - left;
  const from = margin + left * share + apart;
  const to = width - margin - (right === 0 ? 0 : right * share + apart);
  const clientBoxes = clients.map(({ id }, i): Box => {
    const [isLeft, group] = i < left ? [true, left] : [false, right];
    const pitch = (group * share + near) / group;
    const x = isLeft ? margin + i * pitch : to + apart + (i - left) * pitch;
    return { id, x, width: pitch - near, place: isLeft ? i : i + servers.length };
  });
  const room = isPhone ? to - from : (to - from) * 0.45;
  const pitch = Math.min(largest * 1.2, room / columns);
  const size = pitch / 1.2;
  const first = isPhone ? from : to - 14 - columns * pitch;
  const xOf = (i: number): number => first + Math.floor(i / inColumn) * pitch;
  const yOf = (i: number): number => (isPhone ? top + 2 + (i % inColumn) * pitch : top + 14);
  const serverBoxes = servers.map(({ id }, i): Box => ({ id, x: xOf(i) + 0.08 * pitch, width: size, place: left + i }));
  const standing = [...clientBoxes, ...serverBoxes];
  const cuts = clientBoxes.flatMap(({ x, width, place }, i) => {
    if (servers.some(({ side }) => side === clients[i]?.side)) return [];
    const gap = place === left - 1 || place === left + servers.length ? apart : near;
    return i < left ? x + width + gap / 2 : x - gap / 2;
  });
  return {
    ...{ form: isPhone ? 'stacked' : 'wide', top, line: foot, foot, bottom: isPhone ? foot : bottom, cuts },
    end: bottom,
    treeEnd: clientsEnd + spareHeight,
    boxes: seats.map(({ id }) => standing.find((box) => box.id === id) as Box),
    tree: isPhone
      ? { x: margin, y: foot + 6, width: whole, height: bottom - foot - 6 }
      : { x: from, y: top, width: to - from, height: bottom - top },
    serverTops: new Map(servers.map(({ id }, i) => [id, yOf(i)])),
    serverSize: size,
    rifts: servers
      .map(({ side }, i) => {
        if (i === 0 || side === servers[i - 1]?.side) return '';
        return i % inColumn === 0
          ? `M${xOf(i)} ${yOf(i) - 8}v${inColumn * pitch + 10}`
          : `M${xOf(i) - 3} ${yOf(i) - 2}h${pitch + 6}`;
      })
      .join(''),
  };
}

/** The lanes of the servers move together. That makes room above each client for its session. */
export function spaced(layout: TimeLayout, processes: readonly { readonly kind: string }[]): TimeLayout {
  const { firstLane, pitch, bar, names, type } = layout;
  const clients = processes.filter(({ kind }) => kind === 'client').length;
  const near = Math.min(pitch, Math.max(bar + 3, type.name * 0.9));
  if (clients === 0 || names.length < processes.length) return layout;
  const far = near + ((pitch - near) * (processes.length - 1)) / clients;
  let top = firstLane;
  const tops = processes.map(({ kind }, i) => {
    if (i > 0) top += kind === 'client' ? far : near;
    return top;
  });
  const moved = names.map((name, i) => ({ ...name, y: name.y + (tops[i] ?? 0) - firstLane - i * pitch }));
  return { ...layout, tops, names: moved };
}
