import { type JSX, useMemo } from 'react';
import type { Translate } from '../../../../../engine/i18n/translator';
import { useWords } from '../../../../../engine/i18n/use-words';
import { textWidth } from '../../../../../engine/text/text-width';
import type { Canvas, Sheet, SheetProps } from '../../../../../ui/panels/sheet';
import { colours } from '../../../../../ui/views/inside/colours';
import { fold } from '../../../../../ui/views/inside/fold';
import { Arrow, Label, Lines, SheetFrame } from '../../../../../ui/views/inside/parts';
import { EmptySheet } from '../../../../zookeeper/panels/inside/empty-sheet';
import type { Service } from '../../../model/state';
import { Buckets, bucketHeight, fillingOf } from './buckets';
import { remarkWidth, SessionBar } from './session-bar';
import { bucketText, clientsText, fitting, remarkText, seconds, sumText } from './session-texts';
import { type SessionRow, type Sessions, sessionsOf } from './sessions';
import { type TimeAxis, timeAxisOf } from './time-axis';

export const sessionsSheet: Sheet<Service> = {
  id: 'sessions',
  labelId: 'zookeeper.sheet.sessions',
  Drawing,
  showsTime: true,
};

function Drawing(props: SheetProps<Service>): JSX.Element {
  const t = useWords();
  const { trace, step, world, before, chosen, width, isNarrow } = props;
  const data = useMemo(
    () => sessionsOf({ trace, step, world, before, chosen, now: world.now }),
    [trace, step, world, before, chosen],
  );
  const frame = {
    canvas: props,
    heading: headingOf(t, data),
    source: `SessionTrackerImpl: ExpiryQueue, tickTime ${seconds(data.tickTime)}`,
  };
  if (data.rows.length === 0) {
    const why =
      data.leader === null ? t('inside-sessions.noLeader') : t('inside-sessions.none', { server: data.leader });
    const hint = world.setup.config.features.localSessionsEnabled ? ` ${t('inside-sessions.chooseServer')}` : '';
    return <EmptySheet {...frame} text={why + hint} />;
  }
  const now = props.now / 1000;
  const left = Math.min(
    isNarrow ? 56 : 110,
    10 + Math.max(...data.rows.map(({ client }) => textWidth(client, 16, true))),
  );
  const axis = timeAxisOf(data, now, {
    left,
    right: isNarrow ? width : width - remarkWidth,
    bucketWidth: isNarrow ? 72 : 124,
  });
  const fates = axis.buckets.filter(({ rows }) => rows.length > 0).map((bucket) => bucketText(t, bucket, now));
  const bars = data.rows.map((row) => `${row.client}: ${sumText(t, row)} ${remarkText(t, row)}`.trim());
  return (
    <SheetFrame {...frame} description={[...bars, fates.join(' ')].join('. ')}>
      <Timeline data={data} axis={axis} canvas={props} now={now} summary={fates[0] ?? ''} />
    </SheetFrame>
  );
}

function headingOf(t: Translate, { leader, isPaused, rows }: Sessions): string {
  if (rows.some(({ firesAt, expiresAt }) => Math.abs(firesAt - expiresAt) > 1)) return t(sessionsSheet.labelId);
  if (leader === null) return t('inside-sessions.heading.noLeader');
  return t(isPaused ? 'inside-sessions.heading.paused' : 'inside-sessions.heading', { server: leader });
}

const priorityOf = ({ isChosen, state, fault }: SessionRow): number =>
  2 * Number(isChosen) + Number(state !== 'open' || fault !== null);

interface TimelineProps {
  readonly data: Sessions;
  readonly axis: TimeAxis;
  readonly canvas: Canvas;
  readonly now: number;
  /** A narrow sheet has no room for this below the bucket. */
  readonly summary: string;
}

function Timeline({ data, axis, canvas, now, summary }: TimelineProps): JSX.Element {
  const t = useWords();
  const { width, height, isNarrow } = canvas;
  const [top, leastPitch, below] = isNarrow ? [66, 42, 82] : [48, 26, 26];
  const room = height - top - below - bucketHeight - 10;
  const { shown, hidden } = fold(data.rows, Math.floor(room / leastPitch), priorityOf);
  const lines = shown.length + Math.sign(hidden.length);
  const pitch = Math.min(46, room / lines);
  const axisY = top + Math.min(room, pitch * Math.max(3, lines)) + bucketHeight + 10;
  // The first session is lowest. It usually ends first, so its arrow crosses no bar.
  const yOf = (row: SessionRow): number => top + 13 + pitch * (shown.length - 1 - shown.indexOf(row));
  const nowX = axis.xOf(now);
  const arrows = axis.buckets.flatMap((bucket) =>
    bucket.rows
      .filter((row) => shown.includes(row))
      .map((row) => ({
        from: axis.xOf(row.heardAt + row.timeout),
        tick: bucket.x,
        to: fillingOf(bucket).xOf(row),
        y: yOf(row),
      })),
  );
  return (
    <>
      <Arrow
        points={[
          [0, axisY],
          [width, axisY],
        ]}
      />
      <Arrow
        points={[
          [nowX, top - 4],
          [nowX, axisY],
        ]}
        colour={colours.ink}
        hasHead={false}
        isBold
      />
      <Label
        x={Math.min(width - 48, Math.max(48, nowX))}
        y={top - 13}
        text={t('inside-sessions.now', { time: seconds(now) })}
        room={96}
        anchor="middle"
        isBold
      />
      <Buckets buckets={axis.buckets} canvas={canvas} y={axisY} now={now} />
      {arrows.map(({ from, tick, to, y }) => (
        <g key={y}>
          <Arrow
            points={[
              [from, y],
              [tick, y],
              [tick, axisY - 60],
              [to, axisY - 48],
              [to, axisY - 35],
            ]}
            colour={colours.ink}
            isDashed
          />
          {!isNarrow && (
            <Label
              x={tick - 6}
              y={y - 9}
              text={y > top + 13 ? fitting([t('inside-sessions.rounded')], tick - from - 12, 14) : ''}
              size={14}
              anchor="end"
              colour={colours.dim}
            />
          )}
        </g>
      ))}
      {shown.map((row) => (
        <SessionBar
          key={`${row.session} ${row.server}`}
          row={row}
          axis={axis}
          canvas={canvas}
          y={yOf(row)}
          now={now}
          epoch={data.epoch}
        />
      ))}
      {hidden.length > 0 && (
        <Label
          x={width}
          y={top + 13 + pitch * shown.length}
          text={t('inside-sessions.hidden', { clients: clientsText(hidden) })}
          room={width}
          anchor="end"
          colour={colours.dim}
        />
      )}
      {isNarrow && <Label x={0} y={axisY + 37} text={summary} room={width} isBold />}
      {isNarrow && (
        <Lines
          x={0}
          y={axisY + 56}
          text={t('inside-sessions.key')}
          room={width}
          most={2}
          size={13}
          colour={colours.dim}
        />
      )}
    </>
  );
}
