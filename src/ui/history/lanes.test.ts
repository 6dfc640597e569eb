import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { shareOf } from '../../../test/share';
import { lanesOf } from './lanes';

const span = fc
  .record({ lane: fc.nat(2), from: fc.nat(50), length: fc.integer({ min: 1, max: 20 }), width: fc.nat(200) })
  .map((each) => ({ ...each, to: each.from + each.length }));

it('keeps the order of time, has room for each label, and never covers a bar', async () => {
  await fc.assert(
    fc.property(fc.array(span, { maxLength: 12 }), (spans) => {
      const { placed } = lanesOf(spans, 3);
      for (const a of placed) {
        expect(a.right - a.left).toBeGreaterThan(a.span.width - 0.001);
        for (const b of placed) {
          expect(a.right < b.left).toBe(a.span.to < b.span.from);
          if (a !== b && a.row === b.row) expect(a.right <= b.left || b.right <= a.left).toBe(true);
        }
      }
    }),
    { numRuns: shareOf(50), seed: 1 },
  );
});
