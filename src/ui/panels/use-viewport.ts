import { type RefObject, useLayoutEffect, useState } from 'react';
import type { Viewport } from './windowing';

type Seen = Omit<Viewport, 'count'>;

/** The height of a row in ems. Whole pixels, so that the browser does not round each row differently. */
const rowEms = 1.65;

/** Tracks the scroll position and the size of a list. Its rows grow with the text. */
export function useViewport(ref: RefObject<HTMLElement | null>): Seen {
  const [viewport, setViewport] = useState<Seen>({ scrollTop: 0, height: 0, rowHeight: 26 });
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return;
    const measure = (): void => {
      const { scrollTop, clientHeight: height } = element;
      const rowHeight = Math.max(1, Math.round(Number.parseFloat(getComputedStyle(element).fontSize) * rowEms));
      setViewport((known) =>
        known.scrollTop === scrollTop && known.height === height && known.rowHeight === rowHeight
          ? known
          : { scrollTop, height, rowHeight },
      );
    };
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    element.addEventListener('scroll', measure, { passive: true });
    measure();
    return () => {
      observer.disconnect();
      element.removeEventListener('scroll', measure);
    };
  }, [ref]);
  return viewport;
}
