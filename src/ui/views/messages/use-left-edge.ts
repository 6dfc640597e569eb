import { useState } from 'react';
import type { StepIndex } from '../../../engine/kernel/ids';
import { type Front, followingLeft, lastLeft } from './viewport';

interface LeftEdge {
  readonly left: number;
  scrollBy(distance: number): void;
  /** Keeps the picture in its place when the playhead goes to this step. */
  holdFor(step: StepIndex): void;
}

interface Held {
  readonly step: StepIndex;
  readonly left: number;
  readonly isScrolled: boolean;
}

/** The view follows the playhead. The user can scroll away, until the playhead moves on. `isLive` lets them stay even then. */
export function useLeftEdge(front: Front, step: StepIndex, width: number, isLive: boolean): LeftEdge {
  const [held, hold] = useState<Held | null>(null);
  const following = followingLeft(front, width);
  const isPastEnd = held !== null && held.left > front.end;
  const isReadingBack = isLive && held?.isScrolled === true && held.left < following;
  if (held !== null && (isPastEnd || (held.step !== step && !isReadingBack))) hold(null);
  const left = held === null ? following : held.isScrolled ? held.left : Math.max(held.left, following);
  return {
    left,
    scrollBy: (distance) =>
      hold((old) => {
        const from = old?.isScrolled ? old.left : left;
        const wanted = Math.max(0, Math.min(from + distance, Math.max(from, lastLeft(front, width))));
        return { step, left: wanted, isScrolled: wanted !== lastLeft(front, width) || wanted !== following };
      }),
    holdFor: (goal) => hold({ step: goal, left, isScrolled: false }),
  };
}
