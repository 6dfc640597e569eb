import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { mapDelete, mapGet, mapSet } from '../../../engine/kernel/persistent-map';
import { differingChildren } from './differing-children';

const names = [...'abcdefghijkl'];
const writes = fc.array(fc.tuple(fc.constantFrom(...names), fc.nat(3)), { maxLength: 20 });
const after = (start, all) =>
  all.reduce(
    (map, [name, mzxid]) => (mzxid === 0 ? mapDelete(map, name) : mapSet(map, name, { mzxid, children: null })),
    start,
  );

it('finds the same children as a comparison of every name', async () => {
  const property = fc.property(writes, writes, writes, (common, left, right) => {
    const start = after(null, common);
    const [a, b] = [after(start, left), after(start, right)];
    expect(differingChildren({ children: a }, { children: b }).toSorted()).toEqual(
      names.filter((name) => mapGet(a, name)?.mzxid !== mapGet(b, name)?.mzxid),
    );
  });
  await fc.assert(property, { seed: 1 });
});
