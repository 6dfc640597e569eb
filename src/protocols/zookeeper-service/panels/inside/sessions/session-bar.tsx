import type { JSX } from 'react';
import { useWords } from '../../../../../engine/i18n/use-words';
import { textWidth } from '../../../../../engine/text/text-width';
import type { Canvas } from '../../../../../ui/panels/sheet';
import { colours, eraLooks, looks } from '../../../../../ui/views/inside/colours';
import { Label, Panel, Ring } from '../../../../../ui/views/inside/parts';
import { fitting, remarkText, seconds, sumText } from './session-texts';
import type { SessionRow } from './sessions';
import type { TimeAxis } from './time-axis';

interface SessionBarProps {
  readonly row: SessionRow;
  readonly axis: TimeAxis;
  readonly canvas: Canvas;
  readonly y: number;
  readonly now: number;
  readonly epoch: number;
}

/** The timeout of a session, from its start to the deadline. The part that is over is grey. */
export function SessionBar({ row, axis: { xOf }, canvas, y, now, epoch }: SessionBarProps): JSX.Element {
  const t = useWords();
  const size = canvas.isNarrow ? 13 : 15;
  const deadline = row.heardAt + row.timeout;
  const [left, right] = [xOf(row.heardAt), xOf(deadline)];
  const bar = { x: left, y: y - 11, width: right - left, height: 22, radius: 5 };
  const room = bar.width - 16;
  const sums = [
    sumText(t, row),
    t('inside-sessions.timeout', { timeout: seconds(row.timeout) }),
    `+${seconds(row.timeout)}`,
  ];
  const sum = fitting(sums, room - textWidth(seconds(deadline), size, true), size);
  const ends = [t('inside-sessions.deadline', { time: seconds(deadline) }), seconds(deadline)];
  const remark = remarkText(t, row);
  const remarkAt = canvas.isNarrow
    ? { x: Math.min(left, canvas.width - textWidth(remark, size)), y: y + 20 }
    : { x: canvas.width - remarkWidth + 6, y, room: remarkWidth - 6 };
  return (
    <>
      <Label x={left - 6} y={y} text={row.client} room={left - 6} anchor="end" isBold />
      <Panel {...bar} look={row.state === 'expired' ? { ...looks.absent, fill: colours.paper } : looks.grey} />
      {row.state === 'open' && now < deadline && (
        <Panel {...bar} x={xOf(now)} width={right - xOf(now)} look={eraLooks(Math.max(1, epoch)).mid} />
      )}
      <Label x={left + 5} y={y} text={sum} size={size} />
      <Label
        x={right - 5}
        y={y}
        text={fitting(ends, room - textWidth(sum, size), size)}
        size={size}
        anchor="end"
        isBold
      />
      {canvas.isNarrow && <Panel x={remarkAt.x} y={y + 12} width={textWidth(remark, size)} height={16} radius={3} />}
      <Label {...remarkAt} text={remark} size={size} colour={colours.dim} />
      {row.hasChanged && <Ring {...bar} />}
    </>
  );
}

/** Of the column to the right of the bars. A narrow sheet has each remark below its bar. */
export const remarkWidth = 215;
