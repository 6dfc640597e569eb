import { type RefObject, type UIEventHandler, useLayoutEffect, useRef } from 'react';

type Scroller = RefObject<HTMLElement | null>;

/** Keeps an element scrolled down by `pixels`. The handler reports only what the user scrolls. */
export function useScrollTop(scroller: Scroller, pixels: number, report: (pixels: number) => void): UIEventHandler {
  const known = useRef(0);
  useLayoutEffect(() => {
    if (scroller.current === null || Math.abs(known.current - pixels) < 1) return;
    scroller.current.scrollTop = pixels;
    known.current = scroller.current.scrollTop;
  }, [scroller, pixels]);
  return ({ currentTarget: { scrollTop } }) => {
    if (Math.abs(scrollTop - known.current) < 1) return;
    known.current = Math.max(0, scrollTop);
    report(known.current);
  };
}

/** Scrolls sideways to a place that is out of sight. */
export function useInSight(scroller: Scroller, x: number | null): void {
  useLayoutEffect(() => {
    if (scroller.current === null || x === null) return;
    const { scrollLeft, clientWidth } = scroller.current;
    if (x < scrollLeft || x > scrollLeft + clientWidth) scroller.current.scrollLeft = x - clientWidth / 2;
  }, [scroller, x]);
}
