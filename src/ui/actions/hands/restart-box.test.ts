import { expect, it } from 'vitest';
import { createTranslator } from '../../../engine/i18n/translator';
import { layoutOf } from '../../layout/layout-of';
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

const inLesson = (cards) => layoutOf({ box: { width: 820 }, kind: 'compact', parts: { messages: true, cards } }).stage;

it('a card that is too low for the label has no Restart', () => {
  expect(restartBox(deadCard(7, inLesson('whole')), createTranslator('en'))).toBeNull();
});

it('Restart does not cover a long ballot', () => {
  const card = deadCard(5, inLesson('memory'));
  const boxBeside = (era) =>
    restartBox({ ...card, place: { life: 'down', kept: null }, face: { era } }, (text) => text);
  expect(boxBeside('term 1')).not.toBeNull();
  expect(boxBeside('promised 15')).toBeNull();
});
