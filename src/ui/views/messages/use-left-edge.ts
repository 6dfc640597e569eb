import { useState } from 'react';
import type { StepIndex } from '../../../engine/kernel/ids';
import { type Layout, xOfStep } from '../../../engine/messages/layout';
import { followingLeft } from './viewport';

interface LeftEdge {
  readonly left: number;
  scrollBy(distance: number): void;
  /** Keeps the picture in its place when the playhead goes to this step. */
  holdFor(step: StepIndex): void;
}

interface Held {
  readonly sheet: Layout['sheet'];
  readonly step: StepIndex;
  readonly left: number;
  readonly isScrolled: boolean;
}

/** The view follows the playhead. A user who has scrolled back stays there while the run plays, until they move the playhead. */
export function useLeftEdge(layout: Layout, step: StepIndex, width: number, isMoving: boolean): LeftEdge {
  const [held, hold] = useState<Held | null>(null);
  const { sheet } = layout;
  const playhead = xOfStep(layout, step);
  const following = followingLeft(playhead, width);
  const mayStay = held?.step === step || (isMoving && held?.isScrolled === true && held.step < step);
  if (held !== null && (!mayStay || held.sheet !== sheet || held.left > playhead)) hold(null);
  const left = held?.isScrolled ? held.left : Math.max(held?.left ?? 0, following);
  return {
    left,
    scrollBy: (distance) =>
      hold((old) => {
        const from = old?.isScrolled ? old.left : left;
        const wanted = Math.max(0, Math.min(from + distance, Math.max(from, following)));
        return { sheet, step, left: wanted, isScrolled: wanted < following };
      }),
    holdFor: (goal) => hold({ sheet, step: goal, left, isScrolled: false }),
  };
}
