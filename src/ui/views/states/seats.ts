import { textWidth } from '../../../engine/text/text-width';
import type { Point, Rect, Size } from './geometry';
import { groupHead, padding } from './measure-drawing';
import { nameSize } from './wording';

/** Where the name of a state and its tokens stand. */
export interface Seating {
  /** The middle of the line with the name. */
  readonly nameY: number;
  readonly token: Size;
  /** There can be fewer seats than tokens. */
  readonly seats: readonly Point[];
}

const diameters = [34, 31, 28, 26, 24, 22];
const spacing = 2;
/** In a state of this height, the tokens are always under the name. */
const tall = 70;

/** What a token with a short name takes at the size of a label. */
export const seatWidth = 29;

export const tokenFont = (diameter: number, least: number): number => Math.max(least, 8 + diameter / 4);

/** Seats the tokens with these names, as large as they fit: beside the name of the state, or else under it. */
export function seatingOf(
  rect: Rect,
  name: string,
  tokens: readonly string[],
  isGroup: boolean,
  leastFont: number,
): Seating {
  const { x, y, width } = rect;
  const height = isGroup ? groupHead : rect.height;
  const taken = padding + textWidth(name, nameSize, true) + 3;
  const head = Math.min(34, height - 25);
  const beside = { x: x + taken, y, width: width - taken - 6, height, nameY: y + height / 2, align: 1 };
  const under = { x: x + 3, y: y + head, width: width - 6, height: height - head, nameY: y + head / 2 + 1, align: 0.5 };
  const areas = [...(height < tall ? [beside] : []), ...(isGroup ? [] : [under])];
  const seatings = areas.flatMap((area) =>
    diameters.map((diameter): Seating => {
      const widths = tokens.map((token) => textWidth(token, tokenFont(diameter, leastFont), true) + 6);
      const token = { width: Math.max(diameter, ...widths), height: diameter };
      return { nameY: area.nameY, token, seats: seatsIn(area, token, tokens.length) };
    }),
  );
  return seatings.reduce((best, each) => (each.seats.length > best.seats.length ? each : best));
}

/** `align` is the share of the spare width that stays on the left. */
function seatsIn(area: Rect & { readonly align: number }, token: Size, wanted: number): readonly Point[] {
  const [dx, dy] = [token.width + spacing, token.height + spacing];
  const perRow = Math.max(0, Math.min(wanted, Math.floor(area.width / dx)));
  const count = Math.min(wanted, perRow * Math.floor(area.height / dy));
  const left = area.x + area.align * (area.width - perRow * dx);
  const top = area.y + (area.height - Math.ceil(count / perRow) * dy) / 2;
  return Array.from({ length: count }, (_, i) => [
    left + ((i % perRow) + 0.5) * dx,
    top + (Math.floor(i / perRow) + 0.5) * dy,
  ]);
}
