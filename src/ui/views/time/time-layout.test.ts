import { expect, it } from 'vitest';
import { measure } from '../../layout/measures';
import { timeLayout } from './time-layout';

it('keeps the letters of many names if numbers alone would repeat', () => {
  const names = ['P', 'A'].flatMap((letter) => [1, 2, 3, 4, 5].map((number) => letter + number));
  const layout = timeLayout(measure({ width: 1440, height: 900 }, false), names);
  expect(layout.names.map(({ text }) => text)).toEqual(names);
});
