import type { Drawing, Target } from '../../../engine/messages/diagram/drawing';

/** A step that the user has chosen in the diagram. A click also has its target. */
export type Picked = Pick<Target, 'step'> & Partial<Target>;

export const targetAt = ({ rows }: Drawing, x: number, y: number): Target | null =>
  rows
    .flatMap(({ targets }) => targets)
    .find((each) => each.x <= x && x <= each.x + each.width && each.y <= y && y <= each.y + each.height) ?? null;
