import { useLayoutEffect, useRef, useState } from 'react';
import { followingTop, lowestTop, playingTop, type Sight } from './follow';

export interface TopEdge {
  readonly top: number;
  /** How far down the user can scroll. */
  readonly lowest: number;
  scrollTo(top: number): void;
  /** Keeps the window in its place when the playhead goes to this step, if that is then in sight. */
  holdFor(step: number): void;
}

interface Held {
  readonly step: number;
  readonly top: number;
  readonly subject: unknown;
  readonly by: 'click' | 'scroll' | 'scrollBack';
}

/**
 * The window follows the playhead. A user who has scrolled back stays there while the run plays, until they move the playhead.
 * A new `subject`, such as other lanes, has its rows in other places, so the window starts afresh.
 */
export function useTopEdge(sight: Sight, step: number, isMoving: boolean, subject: unknown): TopEdge {
  const [held, hold] = useState<Held | null>(null);
  const before = useRef({ step, top: 0, subject });
  const mayStay = held?.step === step || (isMoving && held?.by === 'scrollBack' && held.step < step);
  const { current, height } = sight;
  const hidesClicked =
    held?.by === 'click' && current !== null && (current.bottom <= held.top || current.bottom > held.top + height);
  if (held !== null && (!mayStay || hidesClicked || held.subject !== subject)) hold(null);
  const playsOn = isMoving && before.current.subject === subject && before.current.step <= step;
  const top = held?.top ?? (playsOn ? playingTop(sight, before.current.top) : followingTop(sight));
  useLayoutEffect(() => {
    before.current = { step, top, subject };
  });
  return {
    top,
    lowest: Math.max(top, lowestTop(sight)),
    scrollTo: (wanted) =>
      hold({ subject, step, top: wanted, by: wanted < followingTop(sight) - 2 ? 'scrollBack' : 'scroll' }),
    holdFor: (goal) => hold({ subject, step: goal, top, by: 'click' }),
  };
}
