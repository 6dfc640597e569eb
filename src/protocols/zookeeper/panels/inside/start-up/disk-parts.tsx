import type { JSX } from 'react';
import type { Translate } from '../../../../../engine/i18n/translator';
import { useWords } from '../../../../../engine/i18n/use-words';
import { toArray } from '../../../../../engine/kernel/vector';
import { textWidth } from '../../../../../engine/text/text-width';
import { colours, eraLooks, type Look, looks } from '../../../../../ui/views/inside/colours';
import { Chip, chipWidth, Label, More, type Point, type Rect } from '../../../../../ui/views/inside/parts';
import type { Transaction } from '../../../model/messages';
import type { Stable } from '../../../model/state';
import { epochOf, shortZxid } from '../../../model/zxid';
import type { StartUp, Writes } from './start-up';

interface PartProps extends Point {
  readonly data: StartUp;
  readonly width: number;
  readonly size: number;
}

export const treeText = (t: Translate, { zxid }: Stable['snapshot']): string =>
  t('inside-start-up.tree', { zxid: shortZxid(zxid) });

export function writesText(t: Translate, { log, from, to }: Writes): string {
  if (to <= from) return t('inside-start-up.nothing');
  const ends = [...new Set([from, to - 1])].flatMap((position) => toArray(log, position, position + 1));
  return ends.map(({ zxid }) => shortZxid(zxid)).join('–');
}

export const epochFiles = ['acceptedEpoch', 'currentEpoch'] as const;

/** An epoch on disk. A newer one in memory is dashed. */
export function EpochFile({
  data,
  name,
  x,
  y,
  size,
}: Omit<PartProps, 'width'> & { readonly name: (typeof epochFiles)[number] }): JSX.Element {
  const [written, wanted] = [data.disk[name], data.wanted[name]];
  const text = `${name} ${written}`;
  return (
    <>
      <Label x={x} y={y} text={text} size={size} />
      {wanted !== written && (
        <Chip
          x={x + textWidth(text, size) + 5}
          y={y - 9}
          height={18}
          text={String(wanted)}
          size={size}
          look={eraLooks(wanted).dashed}
        />
      )}
    </>
  );
}

export const snapshotWidth = (t: Translate, { snapshotName, disk }: StartUp, size: number): number =>
  Math.max(textWidth(snapshotName, size) + 22, chipWidth(treeText(t, disk.snapshot), size) + 12);

export function SnapshotFile({ data, x, y, width, size }: PartProps): JSX.Element {
  const t = useWords();
  const [{ snapshot }, next] = [data.disk, data.wanted.snapshot];
  const used = snapshotWidth(t, data, size);
  const chip = { y: y + size + 7, height: size + 6, size };
  const nextWidth = Math.min(width - used - 6, chipWidth(treeText(t, next), size));
  return (
    <>
      <FileSheet x={x} y={y} width={used} name={data.snapshotName} size={size} />
      <Chip {...chip} x={x + 6} text={treeText(t, snapshot)} look={eraLooks(epochOf(snapshot.zxid)).outline} />
      {next !== snapshot && (
        <Chip
          {...chip}
          x={x + used + 6}
          width={nextWidth}
          text={treeText(t, next)}
          look={eraLooks(epochOf(next.zxid)).dashed}
        />
      )}
    </>
  );
}

/** The newest log files, then the writes that are only in memory. Writes that the snapshot has too are grey. */
export function LogFiles({ data: { logs, unwritten, disk }, x, y, width, size }: PartProps): JSX.Element {
  const t = useWords();
  const pending = { ...unwritten, name: t('inside-start-up.unwritten') };
  const all = unwritten.to > unwritten.from ? [...logs, pending] : logs;
  if (all.length === 0)
    return <Label x={x} y={y + size + 9} text={t('inside-start-up.noLog')} size={size} colour={colours.dim} />;
  const shown = all.slice(-Math.floor(width / (9 * size)));
  const left = shown.length < all.length ? 2.2 * size : 0;
  const pitch = (width - left + 6) / shown.length;
  const lookOf = (file: Writes, { zxid }: Transaction, position: number): Look => {
    if (file === pending) return eraLooks(epochOf(zxid)).dashed;
    return position < disk.snapshot.length ? looks.grey : eraLooks(epochOf(zxid)).outline;
  };
  return (
    <>
      <More x={x} y={y + size + 9} count={all.length - shown.length} size={size} room={left} />
      {shown.map((file, i) => (
        <g key={`${file.name} ${file.from}`} transform={`translate(${x + left + i * pitch} ${y})`}>
          <FileSheet x={0} y={0} width={pitch - 6} name={file.name} size={size} isDashed={file === pending} />
          <WriteChips
            x={5}
            y={size + 7}
            width={pitch - 14}
            size={size}
            writes={file}
            lookOf={(txn, position) => lookOf(file, txn, position)}
          />
        </g>
      ))}
    </>
  );
}

interface FileSheetProps extends Omit<Rect, 'height'> {
  readonly name: string;
  readonly size: number;
  readonly isDashed?: boolean;
}

const FileSheet = ({ x, y, width, name, size, isDashed }: FileSheetProps): JSX.Element => (
  <>
    <path
      d={`M${x} ${y}h${width - 9}l9 9v${2 * size + 9}H${x}Z`}
      fill={isDashed ? 'none' : colours.paper}
      stroke={colours.faint}
      strokeDasharray={isDashed ? '4 3' : undefined}
    />
    <Label x={x + 6} y={y + size / 2 + 3} text={name} room={width - 14} size={size} colour={colours.dim} />
  </>
);

interface WriteChipsProps extends Omit<PartProps, 'data'> {
  readonly writes: Writes;
  readonly lookOf: (txn: Transaction, position: number) => Look;
  /** A longer text for each write, which shows only if all of them fit. */
  readonly longText?: (txn: Transaction) => string;
}

const mostChips = 14;

/** The newest writes that fit into a row, after the number of the others. */
export function WriteChips({
  writes: { log, from, to },
  x,
  y,
  width,
  size,
  lookOf,
  longText,
}: WriteChipsProps): JSX.Element {
  const newest = toArray(log, Math.max(from, to - mostChips), to);
  const shortText = ({ zxid }: Transaction): string => shortZxid(zxid);
  const pitchOf = (text: typeof shortText): number =>
    Math.max(1, ...newest.map((txn) => chipWidth(text(txn), size) + 2));
  const textOf = longText && pitchOf(longText) * (to - from) <= width ? longText : shortText;
  const pitch = pitchOf(textOf);
  const left = pitch * (to - from) <= width ? 0 : textWidth(`+${to - from}`, size, true) + 5;
  const shown = newest.slice(Math.max(0, newest.length - Math.floor((width - left) / pitch)));
  const first = to - shown.length;
  return (
    <>
      <More x={x} y={y + size / 2 + 3} count={first - from} size={size} />
      {shown
        .map((txn, i) => ({ x: x + left + i * pitch, text: textOf(txn), look: lookOf(txn, first + i) }))
        .map((chip) => (
          <Chip
            key={chip.x}
            {...chip}
            y={y}
            width={pitch - 4}
            height={size + 6}
            size={size}
            isBold={chip.look !== looks.grey}
          />
        ))}
    </>
  );
}
