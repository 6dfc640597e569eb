import { expect, it } from 'vitest';
import type { Claim } from '../../../engine/contract/story';
import { instant, stepIndex } from '../../../engine/kernel/ids';
import { vectorOf } from '../../../engine/kernel/vector';
import { instantAt, lengthOf, type Reading, secondAt } from '../../../engine/story/reading';
import { evenReading, jointReading } from './joint-reading';

type Point = readonly [when: number, second: number, text?: string];

const claim = (text: string): Claim => ({
  ...{ because: null, weight: 1, tone: 'plain', about: [], next: null, contest: null, isKey: false, terms: [] },
  says: { id: text, values: {} },
  chapter: null,
});

/** A run that says something at some of the points of its clock. */
const run = (points: readonly Point[], squeezed: Reading['squeezed'] = []) => ({
  telling: {
    scenes: vectorOf(
      points.flatMap(([when, , text], step) =>
        text === undefined ? [] : [{ step: stepIndex(step), at: instant(when), claim: claim(text) }],
      ),
    ),
  },
  reading: { instants: points.map(([when]) => instant(when)), seconds: points.map(([, second]) => second), squeezed },
});
const idle = (from: number, to: number) => ({ from: instant(from), to: instant(to) });

it('gives each sentence its time, whichever run says it', () => {
  const quick = run([
    [0, 0, 'a'],
    [100, 3, 'b'],
    [200, 5],
  ]);
  const slow = run([
    [0, 0, 'c'],
    [200, 4, 'd'],
    [10_000, 8],
  ]);
  const joint = jointReading(quick, slow);
  expect([0, 100, 200, 10_000].map((when) => secondAt(joint, when))).toEqual([0, 7, 9, 13]);
  expect(instantAt(joint, 7)).toBe(100);
  expect(lengthOf(joint)).toBe(13);
});

it('does not wait for a sentence that was read before', () => {
  const story: readonly Point[] = [
    [0, 0, 'a'],
    [100, 3, 'b'],
    [200, 7],
  ];
  expect(jointReading(run(story), run(story)).seconds).toEqual([0, 3, 7]);
  const later = run([
    [0, 0, 'a'],
    [150, 3, 'b'],
    [200, 7],
  ]);
  expect(jointReading(run(story), later).seconds).toEqual([0, 3, 7, 8]);
});

it('has an even scale only if each message stays wide enough', () => {
  const { reading } = run([
    [0, 0, 'a'],
    [10, 9, 'b'],
    [100, 10],
  ]);
  const even = evenReading(reading, 5);
  expect([10, 50].map((when) => even && secondAt(even, when) / lengthOf(even))).toEqual([0.1, 0.5]);
  expect(evenReading(reading, 4)).toBeNull();
});

it('shortens only the time in which both runs are idle', () => {
  const first = run(
    [
      [0, 0, 'a'],
      [100, 1],
    ],
    [idle(20, 60)],
  );
  const second = run(
    [
      [0, 0, 'b'],
      [300, 1],
    ],
    [idle(40, 80), idle(120, 300)],
  );
  expect(jointReading(first, second).squeezed).toEqual([idle(40, 60), idle(120, 300)]);
});
