import { type RefObject, useLayoutEffect, useRef } from 'react';
import { sizes } from '../../../engine/messages/diagram/shapes';
import { prefersCalm } from '../../../state/page/prefers-calm';

/** A length of the diagram for CSS. The view's font size is its zoom. */
export const ems = (length: number): string => `${length / sizes.fontSize}em`;

/** The view draws this much more above its window, so that a glide uncovers no gap. A longer way is a jump. */
export const longestGlide = 3 * sizes.rowHeight;

/** When a step has pushed the picture up, lets it glide there, so that the eye can follow. */
export function useGlide(picture: RefObject<Element | null>, top: number, step: number, zoom: number): void {
  const before = useRef({ top, step });
  useLayoutEffect(() => {
    const distance = step === before.current.step ? 0 : top - before.current.top;
    before.current = { top, step };
    if (distance <= 0 || distance > longestGlide || prefersCalm()) return;
    const pixels = Math.ceil(distance * zoom);
    picture.current?.animate(
      // Between two pixels, the browser would have to resample the whole picture in each frame.
      { transform: [`translateY(${pixels}px)`, 'none'], easing: `steps(${pixels})` },
      { duration: 120, easing: 'ease-out' },
    );
  }, [picture, top, step, zoom]);
}
