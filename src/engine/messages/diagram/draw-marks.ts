import type { Mark } from '../exchange-types';
import { type Canvas, drawBlank, wordsOf } from './canvas';
import { type MarkBox, markBoxes } from './mark-boxes';
import { markHeight, markLineHeight } from './row-size';
import { isOutcome, type MarkRow } from './rows';
import { type BoxShape, eraPaints, type Paint, type Rectangle, sizes } from './shapes';

interface MarkLook {
  readonly box: Pick<BoxShape, 'fill' | 'stroke' | 'radius'>;
  readonly text: Paint;
  readonly isBold: boolean;
}

const minor: MarkLook = { box: { fill: 'shade', radius: 2 }, text: 'ink', isBold: false };
const major: MarkLook = { box: { fill: 'shade', stroke: 'ink', radius: 2 }, text: 'ink', isBold: true };
const round = (paint: Paint, isBold: boolean): MarkLook => ({
  box: { fill: 'background', stroke: paint, radius: 8 },
  text: paint,
  isBold,
});

/** They also differ in grey. What passes between a client and the system is round. */
const looks: Readonly<Record<Mark['kind'], MarkLook>> = {
  request: round('ink', true),
  answer: round('ink', false),
  error: round('bad', false),
  fault: { box: { fill: 'bad', radius: 2 }, text: 'background', isBold: true },
  repair: { ...major, box: { ...major.box, fill: 'background' } },
  role: major,
  commit: major,
  decision: minor,
  timeout: minor,
  waiting: minor,
  note: minor,
};

/** A leader is solid, like its card. */
const roleLook = (fill: Paint): MarkLook =>
  eraPaints.some((solid) => solid === fill)
    ? { box: { fill, radius: 2 }, text: 'background', isBold: true }
    : { ...major, box: { ...major.box, fill } };

/** Draws a row of marks, and returns it in words. */
export function drawMarks(canvas: Canvas, row: MarkRow): string {
  const { draft, step } = canvas;
  const boxes = markBoxes(
    draft,
    row.marks.filter((mark) => mark.step <= step),
  );
  for (const box of boxes) drawBox(canvas, box);
  return boxes
    .map(({ marks }) =>
      draft.t('exchange.pair', {
        first: marks.map(({ track }) => track.name),
        second: wordsOf(canvas, marks[0].label),
      }),
    )
    .join('; ');
}

function drawBox(canvas: Canvas, { x, width, lines, marks }: MarkBox): void {
  const { draft, y, shapes, lit } = canvas;
  const [{ kind, label }] = marks;
  const height = markHeight(lines.length, draft.hasRoomToWrite);
  const box: Rectangle = { x, y: y - height / 2, width, height };
  const coversOthers = draft.tracks.filter((track) => track.x > x - 2 && track.x < x + width + 2).length > marks.length;
  for (const [i, { track, step }] of marks.entries()) {
    const [before, after] = [marks[i - 1], marks[i + 1]];
    const [left, right] = [
      before ? (before.track.x + track.x) / 2 : x,
      after ? (track.x + after.track.x) / 2 : x + width,
    ];
    const part = { ...box, x: left, width: right - left };
    canvas.targets.push({
      kind: 'mark',
      ...part,
      step,
      text: wordsOf(canvas, label),
      blankKey: isOutcome(kind) ? label.fullText : null,
    });
    if (lit?.has(step)) shapes.push({ type: 'box', ...part, radius: 3, stroke: 'highlight', strokeWidth: 6 });
    // A pin says whose mark it is.
    if (coversOthers)
      shapes.push({ type: 'box', x: track.x - 3, y: box.y - 2.5, width: 6, height: height + 5, fill: 'ink' });
  }
  if (canvas.blanks?.has(label.fullText)) {
    drawBlank(canvas, box, label, 'shade');
    return;
  }
  const look = kind === 'role' && canvas.paints ? roleLook(canvas.paints.ofRole(marks[0])) : looks[kind];
  shapes.push({ type: 'box', ...box, ...look.box, strokeWidth: 0.8 });
  for (const [i, text] of lines.entries())
    shapes.push({
      type: 'text',
      x: x + width / 2,
      y: box.y + (height - lines.length * markLineHeight) / 2 + (i + 1) * markLineHeight - 3,
      text,
      size: sizes.smallFontSize,
      fill: look.text,
      anchor: 'middle',
      isBold: look.isBold,
    });
}
