import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { instant } from '../../../engine/kernel/ids';
import { at, vectorOf } from '../../../engine/kernel/vector';
import { durationText } from '../../../engine/text/duration-text';
import { measure } from '../../layout/measures';
import { labelsUntil, pastLabels, periodAt, presentLabel } from './periods';
import { timeLayout } from './time-layout';
import { positionOf, timeScale } from './time-scale';

const end = 1_000_000;
const layouts = [measure({ width: 1440, height: 900 }, false), measure({ width: 390, height: 844 }, false)].map(
  (measures) => timeLayout(measures, ['S1', 'S2', 'S3']),
);
const words = {
  nameOf: ({ name }: { readonly name: { readonly id: string } }) => name.id,
  lasted: durationText,
  soFar: (microseconds: number) => `${durationText(microseconds)} so far`,
};

describe('the labels above the lanes', () => {
  it('never touch the playhead or each other, and never repeat only the name of the one before', async () => {
    const starts = fc.uniqueArray(fc.integer({ min: 1, max: end }), { maxLength: 12 });
    const instants = fc.integer({ min: 0, max: end });
    await fc.assert(
      fc.property(starts, instants, instants, fc.constantFrom(...layouts), (starts, step, later, layout) => {
        const names = ['epoch 1', 'no row is locked', 'a vote'];
        const periods = vectorOf(
          [0, ...starts.toSorted((a, b) => a - b)].map((start, i) => ({
            ...{ at: instant(start), name: { id: names[i % 3] ?? '', values: {} } },
          })),
        );
        const reading = { seconds: [0, 30], instants: [instant(0), instant(end)], squeezed: [] };
        const places = { scale: timeScale(reading, [0, 30], layout), layout, words };
        const position = periodAt(periods, step);
        const period = at(periods, position);
        const now = Math.max(step, Math.min(later, (at(periods, position + 1)?.at ?? end + 1) - 1));
        if (period === undefined) throw new Error('the first period begins at 0');
        // The past is drawn at the step, and the present label moves on.
        const labels = [presentLabel(period, now, places), ...pastLabels(periods, step, places)];
        const playhead = positionOf(places.scale, now);
        for (const [i, { x, width, name, lasted }] of labels.entries()) {
          expect(x > playhead || x + width < playhead).toBe(true);
          const before = labels[i + 1];
          if (before !== undefined) expect(before.x + before.width).toBeLessThanOrEqual(x);
          if (i === 0 || lasted === null) expect(before?.name).not.toBe(name);
        }
      }),
    );
  });

  it('stay between a button that stands before them and the edge', () => {
    const layout = { ...layouts[1], firstLabel: 90 };
    const scale = timeScale({ seconds: [0, 30], instants: [instant(0), instant(end)], squeezed: [] }, [0, 30], layout);
    const periods = [0, 0.8].map((share) => ({
      at: instant(share * end),
      name: { id: `rows are locked ${share}`, values: {} },
    }));
    const places = { scale, layout, words };
    const present = Array.from({ length: 21 }, (_, i) => presentLabel(periods[0], (i * end) / 20, places));
    const labels = [
      ...present,
      ...pastLabels(vectorOf(periods), end, places),
      ...labelsUntil(end, vectorOf(periods), layout.right, places),
    ];
    expect(labels.filter(({ x, width }) => x < 90 || x + width > layout.width)).toEqual([]);
  });

  it('give no duration for what stays true during other periods', () => {
    const layout = timeLayout(measure({ width: 1440, height: 900 }, false), ['S1']);
    const scale = timeScale({ seconds: [0, 30], instants: [instant(0), instant(end)], squeezed: [] }, [0, 30], layout);
    const leads = { at: instant(0), name: { id: 'S3 leads', values: {}, isUntimed: true } } as const;
    const periods = vectorOf([leads, { at: instant(500_000), name: { id: 'A has the lock', values: {} } }]);
    expect(presentLabel(leads, 400_000, { scale, layout, words }).lasted).toBe('');
    expect(pastLabels(periods, end, { scale, layout, words })).toMatchObject([{ name: 'S3 leads', lasted: null }]);
  });

  it('do not name a period over the one before, if there is room on the right', () => {
    const layout = timeLayout(measure({ width: 1440, height: 900 }, false), ['S1']);
    const scale = timeScale({ seconds: [0, 30], instants: [instant(0), instant(end)], squeezed: [] }, [0, 30], layout);
    const period = { at: instant(400_000), name: { id: 'cannot write', values: {} } };
    for (const now of [400_000, 450_000, end])
      expect(presentLabel(period, now, { scale, layout, words }).x).toBeGreaterThanOrEqual(
        positionOf(scale, period.at),
      );
  });

  it('name a new period on the right without its duration, if only the name has room', () => {
    const layout = timeLayout(measure({ width: 390, height: 844 }, false), ['S1']);
    const scale = timeScale({ seconds: [0, 30], instants: [instant(0), instant(end)], squeezed: [] }, [0, 30], layout);
    const period = { at: instant(550_000), name: { id: 'no row is locked', values: {} } };
    expect(presentLabel(period, period.at, { scale, layout, words }).x).toBeGreaterThan(positionOf(scale, period.at));
  });

  it('tell how long each of two periods with the same name took', () => {
    const names = ['down', 'epoch 1', 'down', 'epoch 2'];
    const periods = vectorOf(
      [0, 200_000, 201_000, 800_000].map((start, i) => ({
        at: instant(start),
        name: { id: names[i] ?? '', values: {} },
      })),
    );
    const layout = timeLayout(measure({ width: 1440, height: 900 }, false), ['S1']);
    const scale = timeScale({ seconds: [0, 30], instants: [instant(0), instant(end)], squeezed: [] }, [0, 30], layout);
    expect(pastLabels(periods, end, { scale, layout, words }).map(({ name }) => name)).toEqual(['down', 'down']);
  });
});
