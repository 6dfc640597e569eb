import { cutTo } from '../../text/text-width';
import type { Diagram } from './diagram';
import type { DrawOptions, Sign, Target } from './drawing';
import type { LabelText } from './label-text';
import { blankSize } from './row-size';
import type { MessageRow } from './rows';
import { type Paint, type Rectangle, type Shape, sizes } from './shapes';

export type DrawContext = DrawOptions & Pick<Diagram, 'draft' | 'step'>;

/** One row while it is drawn. `y` is the height of its arrows, or its middle. */
export interface Canvas extends DrawContext {
  readonly y: number;
  readonly shapes: Shape[];
  readonly targets: Target[];
  readonly signs: Set<Sign>;
}

/** The colour of a blank gives nothing away. */
export function paintOf({ paints, blanks }: DrawContext, { send, label }: MessageRow): Paint {
  if (blanks?.has(label.fullText)) return 'ink';
  if (send.label.isRefusal) return 'bad';
  return paints?.ofSend(send) ?? 'ink';
}

/** A label for a tooltip or a text alternative. */
export function wordsOf({ blanks, isSolution }: DrawContext, { fullText }: LabelText): string {
  const number = blanks?.get(fullText);
  if (number === undefined) return fullText;
  return isSolution ? `(${number}) ${fullText}` : `(${number})`;
}

/** A numbered box, which is empty unless it is the solution. */
export function drawBlank(
  { shapes, blanks, isSolution }: Canvas,
  box: Rectangle,
  label: LabelText,
  fill: Paint = 'background',
): void {
  const size = sizes.smallFontSize;
  const look = { type: 'text', y: box.y + box.height / 2 + 4, size, anchor: 'start', isBold: true } as const;
  shapes.push(
    { type: 'box', ...box, radius: 2, fill, stroke: 'ink', strokeWidth: 0.8 },
    { ...look, x: box.x + 3, text: String(blanks?.get(label.fullText)), fill: 'dim' },
  );
  if (!isSolution) return;
  const text = cutTo(label.text, box.width - blankSize.number, size, true);
  shapes.push({ ...look, x: box.x + blankSize.number, text, fill: 'ink' });
}
