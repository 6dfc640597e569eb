import { describe, expect, it } from 'vitest';
import { type Edges, placeMenu } from './menu-place';

const box = (left: number, top: number, width: number, height: number): Edges => ({
  left,
  top,
  right: left + width,
  bottom: top + height,
});
const headline = box(40, 100, 1360, 80);
const cards = [0, 1, 2, 3, 4].map((position) => box(40 + 276 * position, 340, 256, 140));
const room = { window: { width: 1440, height: 900 }, clear: [headline, ...cards], prefersAbove: false };

describe('a menu', () => {
  it('opens below its anchor, or above it if it prefers that', () => {
    const free = { ...room, clear: [], anchor: box(600, 400, 100, 40) };
    expect(placeMenu({ width: 300, height: 100 }, free)).toEqual(box(500, 448, 300, 100));
    expect(placeMenu({ width: 300, height: 100 }, { ...free, prefersAbove: true })).toEqual(box(500, 292, 300, 100));
  });

  it('opens below the cards if it is higher than the room above them', () => {
    expect(placeMenu({ width: 560, height: 220 }, { ...room, anchor: box(700, 280, 80, 38) })).toEqual(
      box(460, 488, 560, 220),
    );
  });

  it('stays in the window, and covers neither a message, the headline nor a card', () => {
    for (let left = 40; left < 1340; left += 65)
      for (let top = 185; top < 320; top += 15) {
        const anchor = box(left, top, 90, 36);
        const menu = placeMenu({ width: 640, height: 120 }, { ...room, anchor, prefersAbove: true });
        const touches = (other: Edges): boolean =>
          other.left < menu.right && menu.left < other.right && other.top < menu.bottom && menu.top < other.bottom;
        expect([anchor, ...room.clear].filter(touches)).toEqual([]);
        expect(Math.min(menu.left, menu.top, 1440 - menu.right, 900 - menu.bottom)).toBeGreaterThan(0);
      }
  });
});
