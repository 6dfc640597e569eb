import { type RefObject, useEffectEvent, useLayoutEffect, useRef } from 'react';

interface ReadingLine {
  /** Its children with `data-stop` are the stops. */
  readonly text: RefObject<HTMLElement | null>;
  readonly stop: number;
  /** When it changes, as on a phone that is turned, the text has moved, and the stop returns to the line. */
  readonly arrangement: string | undefined;
  moveTo(stop: number): void;
}

/**
 * Calls `moveTo` when the reader scrolls another stop to the line at which they read: the `scroll-margin-top` of the stops.
 * If `stop` changes for another reason, it scrolls there. The function that it returns changes the stop without scrolling.
 */
export function useReadingLine({ text, stop, arrangement, moveTo }: ReadingLine): (stop: number) => void {
  const known = useRef<number | null>(null);
  /** The stop at the line, which is not the present one after a click on another. */
  const atLine = useRef<number | null>(null);
  const choose = (chosen: number): void => {
    if (chosen === known.current) return;
    known.current = chosen;
    moveTo(chosen);
  };
  const arranged = useRef(arrangement);
  useLayoutEffect(() => {
    if (known.current === stop && arranged.current === arrangement) return;
    arranged.current = arrangement;
    known.current = stop;
    if (stop === 0) window.scrollTo(0, 0);
    else sectionsIn(text.current)[stop]?.scrollIntoView();
    atLine.current = stopAtLine(sectionsIn(text.current));
  }, [stop, arrangement, text]);
  const follow = useEffectEvent((): void => {
    const found = stopAtLine(sectionsIn(text.current));
    if (found !== atLine.current) choose(found);
    atLine.current = found;
  });
  // A layout effect also ends while the next lesson loads and React only hides this one.
  useLayoutEffect(() => {
    const listener = (): void => follow();
    window.addEventListener('scroll', listener, { passive: true });
    return () => window.removeEventListener('scroll', listener);
  }, []);
  return choose;
}

const sectionsIn = (text: HTMLElement | null): readonly Element[] => [...(text?.querySelectorAll('[data-stop]') ?? [])];

/** A stop begins a little before it reaches the line. */
const earlyPixels = 40;

function stopAtLine(sections: readonly Element[]): number {
  const [first] = sections;
  if (first === undefined) return 0;
  // At the top of the page, the first stop is above that line.
  const resting = first.getBoundingClientRect().top + 2 * window.scrollY;
  const line = Math.min(Number.parseFloat(getComputedStyle(first).scrollMarginTop), resting) + earlyPixels;
  return Math.max(
    0,
    sections.findLastIndex((section) => section.getBoundingClientRect().top <= line),
  );
}
