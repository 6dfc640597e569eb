import { expect, it } from 'vitest';
import { wrap } from './wrap';

it.each([
  ['thinks it has the lock', 3, ['thinks it', 'has the lock']],
  ['thinks it has the lock', 1, ['thinks it …']],
  ['thinks it has the lock', 0, []],
  ['NodeDataChanged /x', 3, ['NodeData', 'Changed /x']],
  ['以为锁还在手里', 2, ['以为锁还在', '手里']],
  ['00000000000000', 2, ['00000000…']],
])('wraps “%s” into at most %i lines', (text, most, lines) => {
  expect(wrap(text, { room: 50, font: 10, most })).toEqual(lines);
});
