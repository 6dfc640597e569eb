import { expect, it } from 'vitest';
import { edgeBetweenLines } from './use-whole-lines';

const tight = [
  { top: 0, bottom: 21 },
  { top: 20, bottom: 41 },
];
const wordBesideDrawing = [
  { top: 55, bottom: 65 },
  { top: 50, bottom: 76 },
];

it.each([
  ['stays below whole lines', 45, 45],
  ['rises above a cut line, and keeps the tight line before it', 30, 20],
  ['rises above a word if it cuts the drawing beside it', 70, 50],
  ['rises above a drawing if it cuts the word beside it', 60, 50],
])('the edge of a box %s', (_, edge, expected) => {
  expect(edgeBetweenLines([...tight, ...wordBesideDrawing], edge)).toBe(expected);
});
