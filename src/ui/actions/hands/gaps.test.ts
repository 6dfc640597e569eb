import { describe, expect, it } from 'vitest';
import { processId } from '../../../engine/kernel/ids';
import { sidesOf } from '../../../engine/kernel/world';
import { worldAtPlayhead } from '../../../engine/runs/selectors';
import { playerOf } from '../../../state/player/player-fixture';
import { measure } from '../../layout/measures';
import { middleOf, rowOf, sideAt } from '../../stage/row';
import { actAt, actOfMove, gapAlong, gapsIn } from './gaps';

const laptop = measure({ width: 1440, height: 900 }, false);
const phone = measure({ width: 390, height: 844 }, false);
const rowWith = (sides: readonly number[], measures = laptop) =>
  rowOf(
    sides.map((side, i) => ({ id: processId(i + 1), group: '', side, hasDisk: true })),
    measures,
    false,
  );

describe.each([
  [3, laptop],
  [9, laptop],
  [3, phone],
  [9, phone],
])('a stroke through a row of %i cards', (count, measures) => {
  const row = rowWith(Array(count).fill(0), measures);
  const stroke = (x: number, from = row.top - 30, to = row.bottom, slant = 0) =>
    gapAlong(row, { x: x - slant, y: from }, { x: x + slant, y: to })?.left.place ?? null;

  it('finds each gap, in both directions and with a slant', () => {
    for (const [i, { x }] of gapsIn(row).entries())
      expect([stroke(x), stroke(x, row.bottom, row.top), stroke(x, row.top, row.bottom, 40)]).toEqual([i, i, i]);
    expect(gapsIn(row)).toHaveLength(count - 1);
  });

  it('cuts nothing through the middle of a card, above the cards, or if it is flat', () => {
    const { x } = gapsIn(row)[0];
    expect(row.boxes.map((box) => stroke(middleOf(box)))).toEqual(row.boxes.map(() => null));
    expect([stroke(x, row.top - 60, row.top + 5), stroke(x, row.top, row.bottom, 150)]).toEqual([null, null]);
  });
});

it('the gaps follow the order of the row, in which the sides stand together', () => {
  const row = rowWith([0, 1, 1, 0]);
  expect(gapsIn(row).map(({ left, right, isCut }) => [left.id, right.id, isCut])).toEqual([
    [1, 4, false],
    [4, 2, true],
    [2, 3, false],
  ]);
  expect([-50, row.cuts[0] - 1, row.cuts[0] + 1, 9999].map((x) => sideAt(row, x))).toEqual([0, 0, 1, 1]);
});

describe('a gesture is one act', () => {
  const at = (place: number) => (row) => actAt(row, gapsIn(row)[place]);
  const move = (id: number, side: number) => (row) => actOfMove(row, processId(id), side);

  it.each([
    ['heal', at(1), 'partition S1 S2 / S3 S4 S5', [0, 0, 2, 2, 2]],
    ['isolate S2', at(1), 'partition S1 S3 / S4 S5 S2', [0, 1, 0, 3, 3]],
    ['partition S1 S2 / S3 S4 S5', at(1), 'heal', [0, 0, 0, 0, 0]],
    ['partition S1 S2 / S3 / S4 S5', at(2), 'regroup S1 S2 / S3 S4 S5', [0, 0, 2, 2, 2]],
    ['partition S1 S2 / S3 S4 S5', move(4, 0), 'regroup S1 S2 S4 / S3 S5', [0, 0, 2, 0, 2]],
    ['partition S1 S2 / S3 / S4 S5', move(3, 2), 'regroup S1 S2 / S3 S4 S5', [0, 0, 2, 2, 2]],
    ['isolate S5', move(5, 0), 'heal', [0, 0, 0, 0, 0]],
  ])('after %s (%#)', (before, gesture, command, sides) => {
    const start = () => {
      const player = playerOf('---\nservers: 5\n---\nrun 1ms\n');
      player.getState().command(before);
      return player;
    };
    const [byHand, typed] = [start(), start()];
    const sidesIn = (player) => sidesOf(worldAtPlayhead(player.getState()));
    byHand.getState().act(gesture(rowWith(sidesIn(byHand))));
    typed.getState().command(command);
    expect(byHand.getState().undoable.map(({ what }) => what)).toEqual([before, command]);
    expect([sidesIn(byHand), sidesIn(typed)]).toEqual([sides, sides]);
  });

  it('but none if the card stays on its side, or leaves the row', () => {
    const row = rowWith([0, 0, 2]);
    expect([0, -1, 2].map((side) => move(1, side)(row))).toEqual([null, null, null]);
  });
});
