import { expect } from 'vitest';
import type { ProtocolEntry } from '../../../engine/contract/entry';
import { countWrite } from '../../../engine/runs/counted-write';
import type { WriteCost } from '../../../engine/story/write-cost';
import type { Explanation } from '../../package';

/** What one write costs in clusters of 3, 5 and 7 servers, as the page counts it. */
export function countedCosts(
  id: string,
  entries: readonly ProtocolEntry[],
  explanations: Readonly<Record<string, Explanation>>,
): readonly WriteCost[] {
  const entry = entries.find(({ protocol }) => protocol.id === id);
  const measure = explanations[id]?.measure;
  if (entry === undefined || measure === undefined) throw new Error(`${id} has no measure`);
  return [3, 5, 7].map((size) => {
    const work = countWrite({ entry, measure }, size);
    for (;;) {
      const { done, value } = work.next();
      if (!done) continue;
      const { messages, delays, disks, path } = value;
      // The page names this path, so that the user can count the delays.
      expect(path.length - 1 + (measure.isByClient ? 0 : 2)).toBe(delays);
      return { messages, delays, disks };
    }
  });
}

/** The expected costs of n servers for the same sizes. */
export const costsBy = (formula: (n: number) => WriteCost): readonly WriteCost[] => [3, 5, 7].map(formula);

export const majorityOf = (n: number): number => Math.floor(n / 2) + 1;
