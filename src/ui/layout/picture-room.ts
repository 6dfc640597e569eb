import type { PageMeasures } from './geometry';
import { pageBox } from './layout-of';
import { useMeasures } from './measures';

/** Where a phone has the picture that belongs to a text, as in a lesson, a question or a ballot. Lengths are in units. */
export interface PictureRoom {
  /** An `inline` picture scrolls with the text, because the window cannot show both. */
  readonly place: 'above' | 'beside' | 'inline';
  readonly width: number;
  readonly margin: number;
  /** Whether the arcs and the headings must give way to the text. */
  readonly isLow: boolean;
}

const leastForBoth = { width: 600, height: 480 };
const shareBeside = 0.55;
/** Five cards lose words in less than this width, so the margins give way first. */
const [cardsWidth, leastMargin] = [358, 4];
const roomyHeight = 680;

export function pictureRoom(page: PageMeasures): PictureRoom {
  const isTiny = page.width < leastForBoth.width && page.height < leastForBoth.height;
  const place = isTiny ? 'inline' : page.isSideways ? 'beside' : 'above';
  const width = place === 'beside' ? Math.round(shareBeside * page.width) : page.width;
  const margin = Math.max(leastMargin, Math.min(page.margin, (width - cardsWidth) / 2));
  return { place, width, margin, isLow: pageBox(page).height < roomyHeight };
}

/** Null on a laptop. */
export function usePictureRoom(): PictureRoom | null {
  const page = useMeasures(false);
  return page.kind === 'phone' ? pictureRoom(page) : null;
}
