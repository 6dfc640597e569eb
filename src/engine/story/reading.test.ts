import { describe, expect, it } from 'vitest';
import type { Claim } from '../contract/story';
import { instant, stepIndex } from '../kernel/ids';
import { emptyVector, toArray, vectorOf } from '../kernel/vector';
import { instantAt, lengthOf, readingOf, secondAt } from './reading';
import type { Telling } from './telling';

const claim = (text: string, chapter: string): Claim => ({
  ...{ because: null, weight: 1, tone: 'plain', about: [], next: null, contest: null, isKey: false, terms: [] },
  says: { id: text, values: {} },
  chapter: { id: chapter, values: {} },
});

/** Three scenes: 2 ms with much traffic, a silence of 10 s, then 1 ms. */
const telling: Telling = {
  ...{ lanes: [], cuts: emptyVector(), periods: emptyVector(), flights: emptyVector(), pulses: emptyVector() },
  scenes: vectorOf([
    { step: stepIndex(0), at: instant(0), claim: claim('busy', 'one') },
    { step: stepIndex(4), at: instant(2_000), claim: claim('silence', 'one') },
    { step: stepIndex(6), at: instant(10_002_000), claim: claim('again', 'two') },
  ]),
  beats: vectorOf([500, 1_000, 1_500, 2_000, 3_000, 10_002_000, 10_003_000].map(instant)),
};
const reading = readingOf(telling, instant(10_003_000), 1_000, () => 3);

describe('the clock of the reader', () => {
  it('gives every sentence its reading time, and rests after a chapter', () => {
    expect(secondAt(reading, 2_000)).toBeCloseTo(3);
    expect(secondAt(reading, 10_002_000)).toBeCloseTo(6.8);
    expect(lengthOf(reading)).toBeCloseTo(10.6);
  });

  it('shortens idle time, so that what happens next to it stays visible', () => {
    const [before, after] = [secondAt(reading, 2_000), secondAt(reading, 3_000)];
    expect(after - before).toBeGreaterThan(0.2);
    expect(reading.squeezed).toEqual([{ from: 3_000, to: 10_002_000 }]);
  });

  it('shortens only gaps of more than eight latencies', () => {
    const [only] = toArray(telling.scenes);
    const beats = vectorOf([7_000, 16_000].map(instant));
    const { squeezed } = readingOf(
      { ...telling, scenes: vectorOf(only ? [only] : []), beats },
      instant(16_000),
      1_000,
      () => 3,
    );
    expect(squeezed).toEqual([{ from: 7_000, to: 16_000 }]);
  });

  it('gives a wait visible time, however short its sentence is', () => {
    const hasty = readingOf(telling, instant(10_003_000), 1_000, () => 0.1);
    expect(secondAt(hasty, 10_002_000) - secondAt(hasty, 3_000)).toBeGreaterThan(2);
  });

  it('maps both ways', () => {
    for (const when of [0, 700, 2_000, 2_500, 5_000_000, 10_002_500])
      expect(instantAt(reading, secondAt(reading, when))).toBeCloseTo(when, 3);
  });

  it('stays at its ends outside of the run', () => {
    expect([secondAt(reading, -5), instantAt(reading, 99)]).toEqual([0, 10_003_000]);
  });
});
