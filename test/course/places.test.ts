import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fragmentOf, placeInFragment } from '../../src/page/course-address';

const fragments = [
  '#course',
  '#lesson=figure-8&stop=4',
  '#lesson=figure-8&stop=can-s5-win',
  '#revise=all&lesson=figure-8',
  '#question=who-leads',
  '#background=kafka',
  '#runs',
  '#systems',
  '#teach',
  '#edit=mine',
  '#lecture=packed&stop=2',
  '#class',
  '#join=ABCD',
  '#misses=packed',
];
const places = fragments.map(placeInFragment);

it('the link of each place names that place again', () => expect(places.map(fragmentOf)).toEqual(fragments));

// The search opens over every place, and its results offer the way back.
it('each place has a text for the way back to it', () => {
  const texts = JSON.parse(readFileSync('src/i18n/en/course.json', 'utf8'));
  expect(places.map(({ view }) => `back.${view}`).filter((id) => !(id in texts))).toEqual([]);
});
