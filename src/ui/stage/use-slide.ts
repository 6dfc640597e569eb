import { type RefObject, useLayoutEffect, useRef } from 'react';
import { prefersCalm } from '../../state/page/prefers-calm';
import { type Row, sideAt } from './row';

export const sliding = { duration: 350, easing: 'ease-out' };

/** The place and the side of each card. It stays the same when the window changes its size. */
const orderOf = (row: Row): string => row.boxes.map(({ x, place }) => [place, sideAt(row, x)]).join();

/** Lets the cards slide to their new places when a cut opens, moves or heals. */
export function useSlide(picture: RefObject<SVGSVGElement | null>, row: Row): void {
  const shown = useRef(row);
  useLayoutEffect(() => {
    const before = shown.current;
    const { boxes } = before;
    shown.current = row;
    if (boxes.length !== row.boxes.length || orderOf(before) === orderOf(row) || prefersCalm()) return;
    const cards = picture.current?.querySelectorAll('.card') ?? [];
    for (const [i, card] of cards.entries()) {
      const distance = (boxes[i]?.x ?? 0) - (row.boxes[i]?.x ?? 0);
      card.animate({ transform: [`translateX(${distance}px)`, 'none'] }, sliding);
    }
  }, [picture, row]);
}
