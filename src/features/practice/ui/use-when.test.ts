import { expect, it } from 'vitest';
import { distanceOf } from './use-when';

const at = (day: number, hour: number, minute = 0): number => new Date(2026, 5, day, hour, minute).getTime();

it.each([
  ['now', at(10, 20), at(10, 20), [0, 'day']],
  ['this morning', at(10, 6), at(10, 22), [0, 'day']],
  ['late today', at(10, 23, 50), at(10, 0, 10), [0, 'day']],
  ['last night', at(9, 23), at(10, 8), [-1, 'day']],
  ['the day after tomorrow', at(12, 1), at(10, 23), [2, 'day']],
  ['in a few hours', at(11, 5), at(10, 20), [9, 'hour']],
])('a time counts days by the calendar: %s', (_, time, now, distance) =>
  expect(distanceOf(time, now)).toEqual(distance),
);
