import { describe, expect, it } from 'vitest';
import { processId } from '../../engine/kernel/ids';
import { compactMeasures } from '../layout/layout-fixture';
import { type Kind, type Measures, measure } from '../layout/measures';
import { rowOf } from './row';
import { waysOver } from './ways';

const allMeasures: Readonly<Record<Kind, Measures>> = {
  projector: measure({ width: 1280, height: 720 }, true),
  laptop: measure({ width: 1440, height: 900 }, false),
  phone: measure({ width: 390, height: 844 }, false),
  compact: compactMeasures(720),
};

describe('the way of a message', () => {
  it.each(Object.entries(allMeasures))('stays in the sky of a %s, above the right cards', (_, measures) => {
    const row = rowOf(
      Array.from({ length: 5 }, (_, i) => ({ id: processId(i + 1), group: '', side: 0, hasDisk: true })),
      measures,
      false,
    );
    const wayOf = waysOver(row, measures);
    for (const from of [0, 1, 2, 3, 4])
      for (const to of [0, 1, 2, 3, 4].filter((other) => other !== from)) {
        const way = wayOf(from, to);
        for (const [share, position] of [[0, from] as const, [1, to] as const]) {
          const box = row.boxes[position];
          expect(way.at(share).x).toBeGreaterThan(box?.x ?? 0);
          expect(way.at(share).x).toBeLessThan((box?.x ?? 0) + (box?.width ?? 0));
          expect(way.at(share).y).toBeCloseTo(row.top);
        }
        expect(way.at(0.5).y).toBeGreaterThan(measures.sky.top);
      }
  });

  it('is the same in both directions, and lies inside the longer ways of its card', () => {
    const seats = [1, 2, 3, 4].map((id) => ({ id: processId(id), group: '', side: 0, hasDisk: true }));
    const wayOf = waysOver(rowOf(seats, allMeasures.laptop, false), allMeasures.laptop);
    for (const share of [0.01, 0.3, 0.9])
      for (const to of [1, 2]) {
        const { x, y } = wayOf(0, to).at(share);
        expect(wayOf(to, 0).at(1 - share)).toEqual({ x: expect.closeTo(x), y: expect.closeTo(y) });
        const outer = wayOf(0, to + 1);
        expect(outer.at(outer.shareAt(x)).y).toBeLessThan(y);
      }
  });

  it('keeps a whole message above the cards in a low sky', () => {
    const seats = [1, 2, 3].map((id) => ({ id: processId(id), group: '', side: 0, hasDisk: true }));
    const row = rowOf(seats, allMeasures.phone, false);
    const way = waysOver(row, { ...allMeasures.phone, sky: { top: row.top - 40, turn: 14 } })(1, 0);
    expect(row.top - way.at(0.5).y).toBeGreaterThan(10);
  });

  it('stays below the sign of a cut', () => {
    const measures = allMeasures.projector;
    const seats = [0, 0, 0, 1, 1].map((side, i) => ({ id: processId(i + 1), group: '', side, hasDisk: true }));
    const way = waysOver(rowOf(seats, measures, false), measures)(4, 0);
    const signHeight = 34;
    expect(way.at(0.5).y - 14).toBeGreaterThan(measures.sky.top + signHeight);
  });

  it('takes a message the same distance in the same time', () => {
    const measures = measure({ width: 1440, height: 900 }, false);
    const row = rowOf(
      [1, 2, 3].map((id) => ({ id: processId(id), group: '', side: 0, hasDisk: true })),
      measures,
      false,
    );
    const way = waysOver(row, measures)(0, 2);
    const steps = Array.from({ length: 20 }, (_, i) => {
      const [a, b] = [way.at(i / 20), way.at((i + 1) / 20)];
      return Math.hypot(a.x - b.x, a.y - b.y);
    });
    expect(Math.max(...steps) / Math.min(...steps)).toBeLessThan(1.15);
  });
});
