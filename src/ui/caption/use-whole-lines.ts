import { type RefObject, useLayoutEffect } from 'react';

interface Extent {
  readonly top: number;
  readonly bottom: number;
}

/** The box of a text has about this share of its height free above its letters, and below them. */
const aroundLetters = 0.12;
/** In pixels. Without it, tight lines would count as one. */
const tolerance = 1.5;

/** Hides the line that the lower edge of a box would cut through. Scrolling still reaches that line. */
export function useWholeLines(box: RefObject<HTMLElement | null>, isOn = true): void {
  useLayoutEffect(() => {
    const room = box.current;
    if (room === null || !isOn) return;
    const trim = (): void => {
      const { bottom } = room.getBoundingClientRect();
      const clips = getComputedStyle(room).overflowY !== 'visible';
      const edge = clips ? edgeBetweenLines(linesIn(room), bottom) : bottom;
      // A part of a pixel would still show the tops of Chinese characters.
      room.style.clipPath = edge < bottom ? `inset(0 0 ${bottom - Math.floor(edge)}px)` : '';
    };
    const [resizes, changes] = [new ResizeObserver(trim), new MutationObserver(trim)];
    room.dataset.wholeLines = '';
    resizes.observe(room);
    changes.observe(room, { childList: true, characterData: true, subtree: true });
    room.addEventListener('scroll', trim);
    document.fonts.addEventListener('loadingdone', trim);
    return () => {
      resizes.disconnect();
      changes.disconnect();
      room.removeEventListener('scroll', trim);
      document.fonts.removeEventListener('loadingdone', trim);
      room.style.clipPath = '';
    };
  }, [box, isOn]);
}

/** The lowest edge at or above `edge` that cuts through none of these lines. */
export function edgeBetweenLines(lines: readonly Extent[], edge: number): number {
  const cut = lines.find(({ top, bottom }) => top < edge && bottom - tolerance > edge);
  return cut === undefined ? edge : edgeBetweenLines(lines, cut.top);
}

/** Its lines of text and its drawings. An inner box that scrolls trims its own. */
function linesIn(room: HTMLElement): readonly Extent[] {
  const range = document.createRange();
  return [...room.querySelectorAll('*')]
    .filter((element) => element.closest('[data-whole-lines], .visually-hidden') === room)
    .flatMap((element): readonly Extent[] => {
      if (element instanceof SVGSVGElement) return [element.getBoundingClientRect()];
      return [...element.childNodes]
        .filter((node) => node instanceof Text)
        .flatMap((text) => {
          range.selectNodeContents(text);
          return [...range.getClientRects()].map(lettersOf);
        });
    });
}

const lettersOf = ({ top, bottom, height }: DOMRect): Extent => ({
  top: top + aroundLetters * height,
  bottom: bottom - aroundLetters * height,
});
