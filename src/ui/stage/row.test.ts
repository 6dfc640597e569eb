import { describe, expect, it } from 'vitest';
import { processId } from '../../engine/kernel/ids';
import { sidesOf } from '../../engine/kernel/world';
import { measure } from '../layout/measures';
import { rowOf, type Seat } from './row';

const laptop = measure({ width: 1440, height: 900 }, false);
const seats = (...wanted: readonly (readonly [string, number])[]): readonly Seat[] =>
  wanted.map(([group, side], i) => ({ id: processId(i + 1), group, side, hasDisk: group !== 'clients' }));

describe('a row of cards', () => {
  it.each([3, 5, 9, 25])('fills the page with %i processes', (count) => {
    const { boxes } = rowOf(seats(...Array.from({ length: count }, () => ['', 0] as const)), laptop, false);
    const end = boxes.at(-1);
    expect(boxes[0]?.x).toBe(40);
    expect((end?.x ?? 0) + (end?.width ?? 0)).toBeCloseTo(1400);
  });

  it('draws the cut between the sides', () => {
    const { boxes, cuts } = rowOf(seats(['clients', 0], ['', 0], ['', 0], ['', 1]), laptop, false);
    const [, , second, last] = boxes.map(({ x, width }) => ({ from: x, to: x + width }));
    expect(cuts).toEqual([((second?.to ?? 0) + (last?.from ?? 0)) / 2]);
  });

  it('ends with the memory if no card shows a disk', () => {
    const { bottom, foot } = rowOf(seats(['clients', 0], ['clients', 0]), laptop, false);
    expect(bottom).toBe(foot);
  });

  it('puts those together who can still reach each other', () => {
    const { boxes, cuts } = rowOf(seats(['', 0], ['', 1], ['', 1], ['', 0]), laptop, false);
    expect(boxes.map(({ place }) => place)).toEqual([0, 2, 3, 1]);
    expect(cuts).toHaveLength(1);
  });
});

describe('the sides of a cut', () => {
  const worldWith = (...cuts: readonly string[]): Parameters<typeof sidesOf>[0] => {
    const ids = [0, 1, 2, 3];
    const links = ids.map((i) => ids.map((j) => ({ cut: cuts.includes(`${i}${j}`) })));
    return { processes: ids, links } as never;
  };

  it('separate processes that cannot reach each other', () => {
    expect(sidesOf(worldWith('02', '03', '12', '13'))).toEqual([0, 0, 2, 2]);
  });

  it('are one side if another process still connects them', () => {
    expect(sidesOf(worldWith('01', '10'))).toEqual([0, 0, 0, 0]);
  });
});
