import { pageBox } from '../../../ui/layout/layout-of';
import type { PageMeasures } from '../../../ui/layout/measures';

/** The room of one of two runs, in units. */
export interface ShortRoom {
  readonly width: number;
  /** What its texts leave for its picture. */
  readonly height: number;
}

/** Two runs need this much at their usual size. */
const usualHeight = 730;
/** As in `low-window.css`. */
const [textsHeight, barHeight] = [101, 58];

/** Null unless a phone's window is too low for the usual size. Sideways, the runs stand side by side. */
export function shortRoom(page: PageMeasures): ShortRoom | null {
  const { width, height } = pageBox(page);
  if (page.kind !== 'phone' || height >= usualHeight) return null;
  const [columns, rows] = page.isSideways ? [2, 1] : [1, 2];
  return { width: width / columns, height: (height - barHeight) / rows - textsHeight };
}

const limits = { cards: { least: 176, most: 196 }, view: { least: 128, most: 176 } };

/** The height of a run's picture on a phone. Below its least height, the page scrolls. */
export function heightOnPhone(room: ShortRoom | null, hasCards: boolean): number {
  const { least, most } = limits[hasCards ? 'cards' : 'view'];
  return Math.max(least, Math.min(most, room?.height ?? most));
}
