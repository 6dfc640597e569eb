import { type DOMAttributes, useRef } from 'react';

/** A pointer that moves fewer pixels means a click. */
const slack = 4;

/** Handlers for dragging sideways over an element whose children can still be clicked. */
export function useDrag(follow: (clientX: number) => void, onEnd: () => void): DOMAttributes<HTMLElement> {
  const start = useRef<number | null>(null);
  const forget = (): void => {
    start.current = null;
  };
  const end = (): void => {
    forget();
    onEnd();
  };
  return {
    onPointerDown({ clientX, target }) {
      if ((target as Element).closest('[role="dialog"]') === null) start.current = clientX;
    },
    onPointerMove({ clientX, currentTarget, pointerId }) {
      if (start.current === null) return;
      if (Math.abs(clientX - start.current) > slack) currentTarget.setPointerCapture(pointerId);
      if (currentTarget.hasPointerCapture(pointerId)) follow(clientX);
    },
    onPointerLeave: forget,
    onPointerUp: end,
    onPointerCancel: end,
  };
}
