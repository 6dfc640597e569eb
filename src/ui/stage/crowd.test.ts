import { expect, it } from 'vitest';
import { dotPath, isPainted } from './crowd';

it.each([
  [9, 0, 5000, false],
  [9, 6, 5000, false],
  [10, 0, 160, false],
  [10, 0, 161, true],
])('with %i servers, %i clients and %i messages, the canvas paints: %s', (servers, clients, messages, expected) => {
  const places = [...Array(servers).fill({}), ...Array(clients).fill({ isDiskless: true })];
  expect(isPainted(places, messages)).toBe(expected);
});

it.each([
  ['vote', 'veto'],
  ['yes', 'no'],
])('the dots of %s and %s differ in shape', (yes, no) => {
  expect(dotPath({ form: yes }, 28)).not.toBe(dotPath({ form: no }, 28));
});
