import { expect, it } from 'vitest';
import { createTranslator } from '../../../engine/i18n/translator';
import { measure } from '../../layout/measures';
import { dialOf, isUpright } from '../../stage/dial';
import { rowOf } from '../../stage/row';
import { sizesOf } from '../../stage/sizes';
import { restartBox } from './restart-box';

const [laptop, phone] = [measure({ width: 1440, height: 900 }, false), measure({ width: 390, height: 664 }, false)];

function deadCard(count, measures) {
  const seats = Array.from({ length: count }, (_, id) => ({ id, group: '', side: 0, hasDisk: true }));
  const row = rowOf(seats, measures, false);
  const face = { title: { id: 'story.stage.dead', values: {} } };
  return { box: row.boxes[0], row, sizes: sizesOf(measures), place: { life: 'down', kept: [] }, face };
}

it.each([
  [5, 'laptop', true],
  [9, 'laptop', false],
  [25, 'laptop', false],
  [5, 'phone', true],
  [9, 'phone', false],
])('Restart is inside one of %i cards on a %s, clear of its name. It has a label: %s', (count, screen, label) => {
  const card = deadCard(count, { laptop, phone }[screen]);
  const { x, y, width, height, hasLabel } = restartBox(card, createTranslator('en'));
  const [{ box, row }, dial] = [card, dialOf(card)];
  expect(hasLabel).toBe(label);
  for (const rising of [
    [isUpright(card) ? box.x : dial.x + dial.radius, x, x + 24, x + width, box.x + box.width],
    [isUpright(card) ? dial.y + dial.radius : row.top, y, y + 24, y + height, row.line],
  ])
    expect(rising).toEqual(rising.toSorted((a, b) => a - b));
});

it('the narrowest cards have no Restart', () => {
  expect(restartBox(deadCard(25, phone), createTranslator('en'))).toBeNull();
});
