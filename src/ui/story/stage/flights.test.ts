import { expect, it } from 'vitest';
import { type Measures, measure } from '../measures';
import { crowdLabel } from './crowd';
import { captionPlace, type Flight, placeOf } from './flights';
import { sizes } from './sizes';

it('keeps the marks of a message inside the page', () => {
  const flight: Flight = {
    ...{ id: 0 as Flight['id'], type: 'REQUEST', to: 1, sentAt: 0, at: 10, sunkAt: 10, tokens: [], caption: null },
    ...{ way: { length: 400, at: (share) => ({ x: 400 * share, y: 0 }), shareAt: () => 0 }, between: [50, 350] },
  };
  expect([0, 5, 10].map((now) => placeOf(flight, now).x)).toEqual([50, 200, 350]);
});

it('keeps captions inside the page', () => {
  const [phone, laptop] = [measure({ width: 390, height: 844 }, false), measure({ width: 1440, height: 900 }, false)];
  const sideOf = (from: number, to: number, page: Measures): number =>
    captionPlace({ length: 1, at: (share) => ({ x: from + (to - from) * share, y: 0 }), shareAt: () => 0 }, 28, page)
      .side;
  expect(sideOf(100, 700, laptop)).toBe(1);
  expect(sideOf(1300, 700, laptop)).toBe(-1);
  expect(sideOf(1300, 100, laptop)).toBe(0);
  expect(sideOf(340, 50, phone)).toBe(0);
});

it('leaves out long labels of small messages on a phone, so that a broadcast does not cover itself', () => {
  const labelsOn = (kind: 'phone' | 'laptop') =>
    ['CanCommit?', '1.2'].map((label) => crowdLabel({ form: 'question', label }, sizes[kind].faint));
  expect(labelsOn('phone')).toEqual(['?', '1.2']);
  expect(labelsOn('laptop')).toEqual(['CanCommit?', '1.2']);
});
