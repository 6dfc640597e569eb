import type { JSX } from 'react';
import type { Translate } from '../../../../../engine/i18n/translator';
import { useWords } from '../../../../../engine/i18n/use-words';
import { textWidth } from '../../../../../engine/text/text-width';
import { type Canvas, canvases } from '../../../../../ui/panels/sheet';
import { colours, eraLooks, looks } from '../../../../../ui/views/inside/colours';
import { Arrow, Chip, chipWidth, Label, Lines, Ring } from '../../../../../ui/views/inside/parts';
import { epochOf, shortZxid } from '../../../model/zxid';
import { namesText } from '../names-text';
import type { CatchUp, LearnerRow } from './catch-up';
import { boundText, CommittedLogPanel, LeaderChip, LogSlot, ModeChip } from './catch-up-parts';
import { leftOutText, outcomeText, reasonText, timeText, zoneText } from './catch-up-texts';
import { type Axis, axisOf, type Slot, type Zone, zones } from './zxid-axis';

const right = canvases.narrow.width - 6;
const modeWidth = 54;
const lineHeight = 16;

interface PlacedRow {
  readonly row: LearnerRow;
  readonly x: number;
  readonly y: number;
  readonly label: string;
  readonly modeX: number;
  /** Its outcome, if that fits into the first line. */
  readonly outcome: string;
  readonly lines: readonly string[];
}
interface PlacedZone {
  readonly zone: Zone;
  readonly y: number;
  readonly end: number;
  readonly slots: readonly { readonly slot: Slot; readonly y: number; readonly rows: readonly PlacedRow[] }[];
}

/** Zxids from top to bottom, and each learner next to its own. */
export function NarrowCatchUp({ data, width, height }: Canvas & { readonly data: CatchUp }): JSX.Element {
  const t = useWords();
  const endOf = (axis: Axis): number => placeZones(t, data, axis).at(-1)?.end ?? 0;
  const noteHeight = ({ hidden }: Axis): number => (leftOutText(t, data, hidden) === '' ? 2 : 38);
  const axis = axisOf(data, (each) => endOf(each) + noteHeight(each) <= height);
  return (
    <>
      <LeaderChip data={data} x={0} y={44} width={100} height={22} />
      <Label x={108} y={55} text={timeText(t, data)} room={width - 108} colour={colours.dim} />
      {placeZones(t, data, axis).map(({ zone, y: top, end, slots }) => (
        <g key={zone}>
          {zone === 'window' && <CommittedLogPanel data={data} x={1} y={top} width={width - 2} height={end - top} />}
          <Label x={right} y={top + 10} text={zoneText(t, data, zone)} anchor="end" isBold />
          {slots.map(({ slot, y, rows }) => (
            <g key={slot.zxid}>
              <LogSlot data={data} slot={slot} x={6} y={y - 10} width={slotWidth(slot)} height={20} />
              <Label x={slotWidth(slot) + 10} y={y} text={boundText(data, slot)} size={13} colour={colours.dim} />
              {rows.map((placed) => (
                <Learner key={placed.label} data={data} slotY={y} {...placed} />
              ))}
            </g>
          ))}
        </g>
      ))}
      <Lines
        x={0}
        y={endOf(axis) + 12}
        text={leftOutText(t, data, axis.hidden)}
        room={width}
        most={2}
        size={13}
        colour={colours.dim}
      />
    </>
  );
}

const slotWidth = ({ zxid }: Slot): number => Math.max(42, chipWidth(shortZxid(zxid), 14));

function placeZones(t: Translate, data: CatchUp, axis: Axis): readonly PlacedZone[] {
  let end = 68;
  const placeSlot = (slot: Slot): PlacedZone['slots'][number] => {
    const top = end;
    const x = slotWidth(slot) + 32 + textWidth(boundText(data, slot), 13);
    const rows = axis.rows
      .filter(({ zxid }) => zxid === slot.zxid)
      .map((row) => {
        const placed = placeRow(t, row, x, end + 14);
        end += 28 + lineHeight * placed.lines.length;
        return placed;
      });
    if (rows.length === 0) end += slot.isFolded ? lineHeight : 23;
    return { slot, y: rows[0]?.y ?? (top + end) / 2, rows };
  };
  // The text of a row names what it drops, so these writes get no slots.
  const isNeeded = (slot: Slot): boolean =>
    slot.count > 0 || boundText(data, slot) !== '' || axis.rows.some(({ zxid }) => zxid === slot.zxid);
  return zones.flatMap((zone) => {
    const own = axis.slots.filter((slot) => slot.zone === zone && isNeeded(slot));
    if (own.length === 0) return [];
    const y = end + 2;
    end += 22;
    const slots = own.map(placeSlot);
    end += 2;
    return { zone, y, end, slots };
  });
}

function placeRow(t: Translate, row: LearnerRow, x: number, y: number): PlacedRow {
  const label = `${namesText(row.names, 1)}: ${shortZxid(row.zxid)}`;
  const modeX = Math.min(x + chipWidth(label, 14), right - modeWidth);
  const outcome = outcomeText(t, row);
  const isShort = modeX + modeWidth + 5 + textWidth(outcome, 13) <= right;
  const status = row.status === 'reported' ? '' : t(`inside-catch-up.status.${row.status}`);
  const lines = [isShort ? '' : outcome, reasonText(t, row), status].filter((line) => line !== '');
  return { row, x, y, label, modeX, outcome: isShort ? outcome : '', lines };
}

function Learner(props: PlacedRow & { readonly data: CatchUp; readonly slotY: number }): JSX.Element {
  const { data, slotY, row, x, y, label, modeX, outcome, lines } = props;
  const look = row.status === 'reported' ? eraLooks(epochOf(row.zxid)).outline : looks.absent;
  const linesX = Math.max(10, Math.min(x, ...lines.map((line) => right - textWidth(line, 13))));
  return (
    <>
      <Arrow
        points={[
          [x, y],
          [x - 9, y],
          [x - 9, slotY],
          [x - 20, slotY],
        ]}
      />
      <Chip x={x} y={y - 10} width={modeX - x - 4} height={20} text={label} look={look} />
      <ModeChip data={data} row={row} x={modeX} y={y - 10} width={modeWidth} height={20} />
      <Label x={modeX + modeWidth + 5} y={y} text={outcome} size={13} />
      {lines.map((line, i) => (
        <Label key={line} x={linesX} y={y + 19 + i * lineHeight} text={line} room={right - linesX} size={13} />
      ))}
      {row.isLatest && <Ring x={3} y={y - 14} width={right} height={28 + lineHeight * lines.length} />}
    </>
  );
}
