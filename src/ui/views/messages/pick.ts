import type { StepIndex } from '../../../engine/kernel/ids';
import { type Arrow, type MessageScene, sizes } from '../../../engine/messages/scene-types';
import { isShortened } from './looks';

/** A step that the user has chosen in the diagram, and the message by which they did. */
export interface Picked {
  readonly step: StepIndex;
  readonly arrow?: Arrow;
  readonly label?: string;
}

/** How far a click may miss an arrow. */
const reach = 12;

/** A label leads to the step that sends it, and an arrow to the step in which it ends. Null beside everything. */
export function pickAt({ boxes, arrows }: MessageScene, x: number, y: number): Picked | null {
  const box = boxes.find(
    (each) => each.x <= x && x <= each.x + each.width && Math.abs(each.y - y) <= sizes.boxHeight / 2,
  );
  if (box !== undefined) return box.kind === 'message' ? { step: box.step, label: box.fullText } : { step: box.step };
  const [arrow] = arrows
    .filter((each) => distance(each, x, y) <= reach)
    .sort((a, b) => distance(a, x, y) - distance(b, x, y));
  return arrow === undefined ? null : { step: arrow.ended ?? arrow.sent, arrow };
}

function distance(arrow: Arrow, x: number, y: number): number {
  const { x1, y1, x2, y2 } = arrow;
  if (isShortened(arrow)) return Math.hypot(x2 - x, y2 - y);
  const [dx, dy] = [x2 - x1, y2 - y1];
  const share = Math.max(0, Math.min(1, ((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy || 1)));
  return Math.hypot(x1 + share * dx - x, y1 + share * dy - y);
}
