import { type DOMAttributes, type PointerEvent, useRef } from 'react';

/**
 * Handlers that go to the place under the pointer, given as a share of the element's width. A finger may only want to scroll
 * the page. So it counts once it moves sideways, or when it leaves the screen without having scrolled.
 */
export function useScrub(goTo: (share: number) => void): DOMAttributes<Element> {
  const undecided = useRef<PointerEvent | null>(null);
  const follow = ({ clientX, currentTarget }: PointerEvent): void => {
    const { left, width } = currentTarget.getBoundingClientRect();
    undecided.current = null;
    goTo((clientX - left) / width);
  };
  return {
    onPointerDown(event) {
      event.currentTarget.setPointerCapture(event.pointerId);
      if (event.pointerType === 'touch') undecided.current = event;
      else follow(event);
    },
    onPointerMove(event) {
      const start = undecided.current;
      const isMeant = !start || Math.abs(event.clientX - start.clientX) > Math.abs(event.clientY - start.clientY);
      if (isMeant && event.currentTarget.hasPointerCapture(event.pointerId)) follow(event);
    },
    // If the browser scrolls, it cancels the pointer instead.
    onPointerUp: (event) => undecided.current && follow(event),
  };
}
