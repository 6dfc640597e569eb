import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { shareOf } from '../../../../test/share';
import { type ProcessId, processId } from '../../../engine/kernel/ids';
import { configOf as parsedConfig } from '../test/conformance/machine-driver';
import { isQuorum } from './quorum-verifier';
import type { ZooKeeperConfig } from './state';

const sids = (...numbers: readonly number[]): readonly ProcessId[] => numbers.map(processId);

const configOf = (part: Partial<ZooKeeperConfig>): ZooKeeperConfig => ({ ...parsedConfig({ servers: 3 }), ...part });

describe('a quorum of servers with equal weights', () => {
  it('is more than half of the voters', async () => {
    const property = fc.property(fc.integer({ min: 1, max: 9 }), fc.integer({ min: 0, max: 511 }), (size, chosen) => {
      const voters = sids(...Array.from({ length: size }, (_, i) => i + 1));
      const some = voters.filter((_, i) => (chosen >> i) & 1);
      expect(isQuorum(configOf({ voters }), some)).toBe(2 * some.length > size);
    });
    await fc.assert(property, { seed: 1 });
  });
});

describe('a quorum of groups', () => {
  const config = configOf({
    voters: sids(1, 2, 3, 4, 5, 6, 7, 8, 9),
    groups: [sids(1, 2, 3), sids(4, 5, 6), sids(7, 8, 9)],
  });

  it('is a majority in each of a majority of the groups', () => {
    expect(isQuorum(config, sids(1, 2, 4, 5))).toBe(true);
    expect(isQuorum(config, sids(1, 2, 3, 4, 7))).toBe(false);
    expect(isQuorum(config, sids(1, 4, 7))).toBe(false);
  });

  it('counts weights within a group, and ignores groups without weight', () => {
    const weighted = { ...config, weights: { 1: 5, 7: 0, 8: 0, 9: 0 } };
    expect(isQuorum(weighted, sids(1, 4, 5))).toBe(true);
    // Two groups are left, and both are needed.
    expect(isQuorum(weighted, sids(1, 2, 3))).toBe(false);
    expect(isQuorum(weighted, sids(2, 3, 4, 5))).toBe(false);
    const onlyFirst = { ...config, weights: { 4: 0, 5: 0, 6: 0, 7: 0, 8: 0, 9: 0 } };
    expect(isQuorum(onlyFirst, sids(1, 2))).toBe(true);
  });

  it('shares a member with every other quorum', async () => {
    const all = config.voters;
    const subset = (chosen: number): readonly ProcessId[] => all.filter((_, i) => (chosen >> i) & 1);
    const property = fc.property(fc.integer({ min: 0, max: 511 }), (chosen) => {
      const [some, rest] = [subset(chosen), subset(511 - chosen)];
      expect(isQuorum(config, some) && isQuorum(config, rest)).toBe(false);
    });
    await fc.assert(property, { seed: 2, numRuns: shareOf(512) });
  });
});
