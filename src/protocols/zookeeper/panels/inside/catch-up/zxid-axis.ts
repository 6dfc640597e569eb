import { at, lowerBound } from '../../../../../engine/kernel/vector';
import { fold } from '../../../../../ui/views/inside/fold';
import type { Zxid } from '../../../model/zxid';
import type { CatchUp, LearnerRow } from './catch-up';

export const zones = ['older', 'window', 'newer'] as const;
export type Zone = (typeof zones)[number];

/** One zxid on the axis, or all that lie between its two neighbours. Then `zxid` is the first of them. */
export interface Slot {
  readonly zxid: Zxid;
  readonly isFolded: boolean;
  /** How many writes of the leader it stands for. */
  readonly count: number;
  readonly zone: Zone;
}

export interface Axis {
  readonly slots: readonly Slot[];
  readonly rows: readonly LearnerRow[];
  /** The learners for which there is no room. */
  readonly hidden: readonly string[];
}

const mostSlots = 30;

/** As many learners as fit, with min, max and their zxids. Any room that is left goes to the neighbours of these. */
export function axisOf(data: CatchUp, fits: (axis: Axis) => boolean): Axis {
  const bare = (rows: readonly LearnerRow[], hidden: readonly LearnerRow[]): Axis => ({
    slots: slotsOf(data, rows, [data.min, data.max, ...rows.map(({ zxid }) => zxid)]),
    rows,
    hidden: hidden.flatMap(({ names }) => names),
  });
  let axis = bare(data.rows, []);
  const groups = grouped(data.rows);
  for (let places = groups.length; places >= Math.min(2, groups.length) && !fits(axis); places--) {
    const { shown, hidden } = fold(groups, places, priorityOf);
    axis = bare(shown, hidden);
  }
  for (;;) {
    const wider = withNeighbours(data, axis, fits);
    if (wider === axis || wider.slots.length > mostSlots) return wider;
    axis = wider;
  }
}

const priorityOf = ({ isChosen, isLatest, mode }: LearnerRow): number =>
  4 * Number(isChosen) + 2 * Number(isLatest) + Number(mode !== 'DIFF');

function grouped(rows: readonly LearnerRow[]): readonly LearnerRow[] {
  const groups = new Map<string, LearnerRow>();
  for (const row of rows) {
    const key = JSON.stringify({ ...row, names: null, sent: row.sent.length });
    groups.set(key, { ...row, names: [...(groups.get(key)?.names ?? []), ...row.names] });
  }
  return [...groups.values()];
}

/** Takes one zxid out of each folded slot, as far as they fit. */
function withNeighbours(data: CatchUp, first: Axis, fits: (axis: Axis) => boolean): Axis {
  let axis = first;
  for (const { zxid } of first.slots.filter(({ isFolded }) => isFolded).reverse()) {
    const shown = axis.slots.flatMap((slot) => (slot.isFolded ? [] : slot.zxid));
    const wider = { ...axis, slots: slotsOf(data, axis.rows, [...shown, zxid]) };
    if (fits(wider)) axis = wider;
  }
  return axis;
}

function slotsOf({ log, min, max }: CatchUp, rows: readonly LearnerRow[], shown: readonly Zxid[]): readonly Slot[] {
  const zoneOf = (zxid: Zxid): Zone => (zxid < min ? 'older' : zxid > max ? 'newer' : 'window');
  const sorted = [...new Set(shown)].sort((a, b) => a - b);
  return sorted.flatMap((zxid, i) => {
    const previous = sorted[i - 1] ?? -1;
    const from = lowerBound(log, (txn) => txn.zxid > previous);
    const to = lowerBound(log, (txn) => txn.zxid >= zxid);
    const own = { zxid, isFolded: false, count: Number(at(log, to)?.zxid === zxid), zone: zoneOf(zxid) };
    const nextDropped = rows.map(({ dropped }) => dropped.find((each) => each > previous) ?? zxid);
    const next = Math.min(at(log, from)?.zxid ?? zxid, ...nextDropped) as Zxid;
    const isBetween = previous < next && next < zxid;
    return isBetween ? [{ zxid: next, isFolded: true, count: to - from, zone: zoneOf(next) }, own] : [own];
  });
}
