import { expect, it } from 'vitest';
import { splitTitle } from './half';

it.each([
  ['Without the rule “Vote once.”', 'With the rule “Vote once.”', 'Without'],
  ['With the rule “Vote once.”', 'Without the rule “Vote once.”', 'With'],
  ['Why does it block?', 'Who holds the lock?', ''],
  ['The same', 'The same', ''],
])('stresses only the first words that tell “%s” from “%s”', (title, other, own) =>
  expect(splitTitle(title, other)).toEqual([own, title.slice(own.length)]),
);
