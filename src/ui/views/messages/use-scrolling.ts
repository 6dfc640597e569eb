import { type DOMAttributes, type RefObject, useEffect, useEffectEvent, useRef } from 'react';

/** A pointer that moves fewer pixels means a click. */
const slack = 5;
/** In pixels, for a wheel that counts lines. */
const lineHeight = 32;

/** Scrolls sideways by wheel and by dragging. The browser scrolls up and down. `scrollBy` takes pixels. */
export function useScrolling(
  element: RefObject<HTMLElement | null>,
  scrollBy: (pixels: number) => void,
): DOMAttributes<HTMLElement> {
  const turn = useEffectEvent((event: WheelEvent) => {
    const { deltaX, deltaY, deltaMode, shiftKey, ctrlKey } = event;
    const isSideways = Math.abs(deltaX) > Math.abs(deltaY);
    if (ctrlKey || (!isSideways && !shiftKey && scrollsDown(element.current))) return;
    event.preventDefault();
    scrollBy((isSideways ? deltaX : deltaY) * (deltaMode === 0 ? 1 : lineHeight));
  });
  useEffect(() => {
    const end = new AbortController();
    // React listens passively, and a swipe to the left would then leave the page.
    element.current?.addEventListener('wheel', turn, { passive: false, signal: end.signal });
    return () => end.abort();
  }, [element]);
  const lastX = useRef(0);
  return {
    onPointerDown({ clientX }) {
      lastX.current = clientX;
    },
    onPointerMove({ clientX, buttons, currentTarget, pointerId }) {
      if (buttons !== 1) return;
      // The captured pointer ends without a click on what lies below it.
      if (Math.abs(clientX - lastX.current) > slack) currentTarget.setPointerCapture(pointerId);
      if (!currentTarget.hasPointerCapture(pointerId)) return;
      scrollBy(lastX.current - clientX);
      lastX.current = clientX;
    },
    onPointerEnter({ clientX }) {
      lastX.current = clientX;
    },
  };
}

/** Many lanes, or a lesson around the view, need the wheel themselves. */
function scrollsDown(element: Element | null): boolean {
  if (element === null) return false;
  const mayScroll = element === document.scrollingElement || /auto|scroll/.test(getComputedStyle(element).overflowY);
  return (mayScroll && element.scrollHeight > element.clientHeight + 1) || scrollsDown(element.parentElement);
}
