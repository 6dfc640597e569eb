import type { JSX } from 'react';
import { useWords } from '../../../../../engine/i18n/use-words';
import { textWidth } from '../../../../../engine/text/text-width';
import type { Canvas } from '../../../../../ui/panels/sheet';
import { colours, looks } from '../../../../../ui/views/inside/colours';
import { type Folded, fold } from '../../../../../ui/views/inside/fold';
import { Chip, chipWidth, Glide, Label } from '../../../../../ui/views/inside/parts';
import { Tappable } from '../../../../../ui/views/inside/tappable';
import { fateText, fitting, seconds } from './session-texts';
import type { SessionRow } from './sessions';
import type { Bucket } from './time-axis';

export const bucketHeight = 44;

interface Filling extends Folded<SessionRow> {
  readonly pitch: number;
  /** The middle of a session's token, or of the "+3" that stands for it. */
  readonly xOf: (row: SessionRow) => number;
}

export function fillingOf({ rows, x, width }: Bucket): Filling {
  const pitch = Math.min(50, Math.max(24, ...rows.map(({ client }) => chipWidth(client, 14))));
  const { shown, hidden } = fold(rows, Math.floor((width - 4) / pitch), ({ isChosen }) => Number(isChosen));
  const middle = (shown.length + Math.sign(hidden.length) - 1) / 2;
  const xOf = (row: SessionRow): number =>
    x + pitch * ((shown.includes(row) ? shown.indexOf(row) : shown.length) - middle);
  return { shown, hidden, pitch, xOf };
}

interface BucketsProps {
  readonly buckets: readonly Bucket[];
  readonly canvas: Canvas;
  /** Of the axis, on which they stand. */
  readonly y: number;
  readonly now: number;
}

export function Buckets(props: BucketsProps): JSX.Element {
  const { buckets, y, now } = props;
  const tokens = buckets
    .map(fillingOf)
    .flatMap(({ shown, pitch, xOf }) => shown.map((row) => ({ row, pitch, x: xOf(row) })));
  return (
    <>
      {buckets.map((bucket) => (
        <BucketShape key={bucket.time} bucket={bucket} y={y - 5} isPast={bucket.time <= now} />
      ))}
      <BucketLabels {...props} />
      {tokens
        .toSorted((a, b) => a.row.session.localeCompare(b.row.session))
        .map(({ row: { session, server, client, state }, pitch, x }) => (
          <Glide key={`${session} ${server}`} x={x - pitch / 2 + 1} y={y - 34}>
            <Chip
              x={0}
              y={0}
              width={pitch - 2}
              text={client}
              size={14}
              look={state === 'open' ? looks.ink : looks.absent}
              isRound
            />
          </Glide>
        ))}
    </>
  );
}

function BucketShape({
  bucket,
  y,
  isPast,
}: {
  readonly bucket: Bucket;
  readonly y: number;
  readonly isPast: boolean;
}): JSX.Element {
  const t = useWords();
  const { x, width, rows } = bucket;
  const { hidden, xOf } = fillingOf(bucket);
  const isEmpty = rows.length === 0;
  const [left, top, slope] = [x - width / 2, y - bucketHeight, width / 14];
  const label = { y: y - 18, size: 14, anchor: 'middle', colour: colours.dim } as const;
  return (
    <>
      <path
        d={`M${left} ${top}l${slope} ${bucketHeight}h${width - 2 * slope}l${slope} ${-bucketHeight}`}
        fill={isPast ? 'none' : colours.paper}
        stroke={isEmpty ? colours.faint : colours.ink}
        strokeWidth={isEmpty ? 1.5 : 2}
        strokeDasharray={isPast ? '4 3' : undefined}
      />
      <path d={`M${x} ${y + 1}v8`} stroke={colours.dim} strokeWidth={1.5} />
      {isEmpty && width > 60 && (
        <Label {...label} x={x} text={t(isPast ? 'inside-sessions.past' : 'inside-sessions.empty')} room={width - 4} />
      )}
      {hidden[0] && (
        <Label
          {...label}
          x={xOf(hidden[0])}
          text={fitting([`+${hidden.length}`, String(hidden.length)], width, 14)}
          isBold
        />
      )}
      {!isEmpty && (
        <Tappable
          x={left}
          y={top}
          width={width}
          height={bucketHeight}
          name="SessionTrackerImpl: ExpiryQueue"
          sentence={t('inside-sessions.about')}
        />
      )}
    </>
  );
}

/** Buckets with sessions get their labels first. A label is shortened or left out if it would touch another. */
function BucketLabels({ buckets, canvas: { width, isNarrow }, y, now }: BucketsProps): JSX.Element {
  const t = useWords();
  const size = isNarrow ? 13 : 15;
  const full = buckets.filter(({ rows }) => rows.length > 0);
  const labels: { readonly x: number; readonly text: string; readonly isBold: boolean }[] = [];
  for (const bucket of new Set([...full, ...buckets])) {
    const { x } = bucket;
    const time = seconds(bucket.time);
    const isBold = full.includes(bucket);
    const free = labels.map((label) => Math.abs(label.x - x) - textWidth(label.text, size, true) / 2 - 6);
    const room = 2 * Math.min(x, width - x, ...free);
    const share = Math.min(
      room,
      ...full.filter((other) => other !== bucket).map((other) => Math.abs(other.x - x) - 10),
    );
    const name = t('inside-sessions.bucket', { time });
    const long = isBold && !isNarrow ? fitting([`${name} · ${fateText(t, bucket, now)}`, name], share, size) : '';
    const text = long || fitting([time], room, size);
    if (text !== '') labels.push({ x, text, isBold });
  }
  return (
    <>
      {labels.map((label) => (
        <Label
          key={label.x}
          {...label}
          y={y + 15}
          size={size}
          anchor="middle"
          colour={label.isBold ? colours.ink : colours.dim}
        />
      ))}
    </>
  );
}
