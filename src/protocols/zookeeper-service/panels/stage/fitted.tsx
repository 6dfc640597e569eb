import type { JSX } from 'react';
import { cutTo, textWidth } from '../../../../ui/layout/text-width';

interface FittedProps {
  readonly children: string;
  readonly className: string;
  readonly x: number;
  /** The middle of the line. */
  readonly y: number;
  readonly room: number;
  readonly size: number;
  readonly textAnchor?: 'middle' | 'end';
}

/** A line of text that first shrinks a little, and then loses its end. */
export function Fitted({ children, room, size, y, ...rest }: FittedProps): JSX.Element {
  const fontSize = size * Math.max(0.75, Math.min(1, room / (textWidth(children, size, true) || 1)));
  return (
    <text {...rest} y={(y + fontSize * 0.35).toFixed(1)} fontSize={fontSize.toFixed(1)}>
      {cutTo(children, room + 1, fontSize, true)}
    </text>
  );
}

/** One line, or two of about the same length. */
export function inLines(text: string, room: number, size: number): readonly string[] {
  if (textWidth(text, size, true) <= room) return [text];
  const spaces = [...text.matchAll(/ /g)].map(({ index }) => index);
  const middle = Math.floor(text.length / 2);
  const at = spaces.toSorted((a, b) => Math.abs(a - middle) - Math.abs(b - middle))[0] ?? middle;
  return [text.slice(0, at), text.slice(at).trim()];
}
