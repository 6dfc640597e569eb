import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { joined, replaced, withOneMore } from '../../src/engine/kernel/exact-lists';
import { slice, toArray, vectorOf } from '../../src/engine/kernel/vector';

const list = fc.array(fc.integer(), { maxLength: 80, size: 'max' }).map((elements) => Object.freeze(elements));

it('copies lists like a spread and like `with`, and leaves the old ones alone', async () => {
  await fc.assert(
    fc.property(list, list, fc.nat(), (first, second, number) => {
      expect(withOneMore(first, number)).toStrictEqual([...first, number]);
      expect(joined(first, second)).toStrictEqual([...first, ...second]);
      const index = number % first.length;
      if (first.length > 0) expect(replaced(first, index, number)).toStrictEqual(first.with(index, number));
    }),
  );
});

it('copies the same part of a vector that `slice` visits', async () => {
  const bound = fc.oneof(fc.integer({ min: -5, max: 90 }), fc.constant(Number.POSITIVE_INFINITY));
  await fc.assert(
    fc.property(list.map(vectorOf), bound, bound, (vector, from, to) => {
      expect(toArray(vector, from, to)).toStrictEqual([...slice(vector, from, to)]);
    }),
  );
});
