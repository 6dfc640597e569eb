import { describe, expect, it } from 'vitest';
import { packages } from './packages';
import { packagesFor } from './packages-for';

describe('the command loads', () => {
  it('only the first package if a scenario names no protocol', () => expect(packagesFor([{}])).toEqual([packages[0]]));

  it('all packages for an unknown protocol', () => expect(packagesFor([{ protocol: 'gossip' }])).toEqual(packages));

  it.each(packages)('only $name and its base for each of its entries', async (owner) => {
    const expected = packages.filter((each) => each === owner || each.name === owner.catalogue);
    for (const { protocol, replaces } of (await owner.load()).entries) {
      expect(packagesFor([{ protocol: protocol.id }])).toEqual(expected);
      if (replaces) expect(packagesFor([{ protocol: replaces.protocol, [replaces.ifKey]: '1' }])).toEqual(expected);
    }
  });
});
