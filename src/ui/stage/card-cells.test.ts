import { describe, expect, it } from 'vitest';
import type { Cell } from '../../engine/contract/story';
import { plainPlace } from '../../protocols/shared/story';
import { cellsIn, cellsWithin, columnsOf } from './card-cells';

const log = (...slots: readonly number[]): readonly Cell[] =>
  slots.map((slot) => ({ slot, label: `1.${slot}`, era: 1, where: 'disk', committed: true }));

describe('the log on a card', () => {
  it('counts the older entries that have no room', () => {
    const { places, earlier, width } = cellsWithin(log(4, 5, 6, 7), 3, 130, 32);
    expect(places.map(({ cell }) => cell.label)).toEqual(['1.6', '1.7']);
    expect(earlier).toBe(5);
    expect(width).toBeLessThanOrEqual(130);
  });

  it('always shows the newest entry', () => {
    expect(cellsWithin(log(1, 2), 0, 10, 32).places.map(({ cell }) => cell.label)).toEqual(['1.2']);
  });

  it('makes the newest entry smaller, so that the mark for earlier ones has room', () => {
    const { earlier, width, height } = cellsWithin(log(1, 2), 0, 54, 32);
    expect(earlier).toBe(1);
    expect(width).toBeLessThanOrEqual(54);
    expect(height).toBeLessThan(32);
  });

  it('leaves out that mark if it has no room or if there is no log', () => {
    expect(cellsWithin(log(1, 2), 0, 38, 32)).toMatchObject({ earlier: 0, width: expect.closeTo(32, -1) });
    expect(cellsWithin([], 0, 54, 32)).toMatchObject({ earlier: 0, width: 0 });
  });

  it('leaves a gap for a slot that is skipped', () => {
    const [first, second] = cellsWithin(log(1, 3), 0, 500, 32).places;
    expect((second?.x ?? 0) - (first?.x ?? 0)).toBeCloseTo(2 * ((first?.width ?? 0) + 5));
  });
});

describe('the logs of a phone', () => {
  const raft = (...terms: readonly number[]) => ({
    ...{ ...plainPlace, earlier: 0 },
    cells: terms.map((era, slot): Cell => ({ slot, label: `${era}`, era, where: 'disk', committed: true })),
  });

  it('show the same indexes in the same columns', () => {
    const places = [raft(1, 1, 2, 4, 5), raft(1, 1, 3, 3), raft()];
    for (const room of [110, 62]) {
      const columns = columnsOf(places, room, 28);
      if (columns === null) throw new Error('a term does not say which entry it is');
      const [first, second, empty] = places.map((place) => cellsIn(columns, place));
      expect(first?.width).toBeLessThanOrEqual(room);
      expect(second?.places.map(({ x }) => x)).toEqual(first?.places.map(({ x }) => x).slice(0, -1));
      expect([first?.earlier, empty?.earlier]).toEqual([columns.from, 0]);
    }
    expect(columnsOf(places, 110, 28)?.from).toBe(0);
  });

  it('need no columns if the labels differ', () => {
    expect(columnsOf([{ ...raft(), cells: log(1, 2) }], 110, 28)).toBeNull();
  });
});
