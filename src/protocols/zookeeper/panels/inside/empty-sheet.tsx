import type { JSX } from 'react';
import type { Canvas } from '../../../../ui/panels/sheet';
import { colours, looks } from '../../../../ui/views/inside/colours';
import { Lines, Panel, SheetFrame } from '../../../../ui/views/inside/parts';

interface EmptySheetProps {
  readonly canvas: Canvas;
  readonly heading: string;
  readonly source: string;
  /** Why there is nothing to draw. */
  readonly text: string;
}

export function EmptySheet({ text, ...frame }: EmptySheetProps): JSX.Element {
  const { width } = frame.canvas;
  return (
    <SheetFrame {...frame} description={text}>
      <Panel x={1} y={48} width={width - 2} height={190} look={looks.absent} />
      <Lines x={width / 2} y={136} text={text} room={width - 32} most={4} anchor="middle" colour={colours.dim} />
    </SheetFrame>
  );
}
