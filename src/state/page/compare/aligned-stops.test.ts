import { describe, expect, it } from 'vitest';
import { instant } from '../../../engine/kernel/ids';
import { alignedStops, stopBeside } from './aligned-stops';

const both = (here: number, there: number) => [instant(here), instant(there)] as const;
const told = (sentences: Readonly<Record<number, string>>) =>
  Object.entries(sentences).map(([at, says]) => ({
    from: instant(Number(at)),
    at: instant(Number(at)),
    says,
    isAlarm: says === 'alarm',
  }));
const end = instant(10_000);

describe('two runs of which a rule makes the second one late', () => {
  const ours = told({ 0: 'begins', 1000: 'skips', 2000: 'crashes', 2500: 'only here', 9000: 'times out' });
  const theirs = told({ 0: 'begins', 4000: 'obeys', 5000: 'crashes', 8000: 'only there', 9000: 'times out' });
  const stops = alignedStops([ours, theirs], [{ kind: 'rule', at: both(1000, 4000) }], end);

  it('share a stop for each sentence that both have, and keep their distance for the others', () =>
    expect(stops).toEqual([
      [0, 0],
      [1000, 4000],
      [2000, 5000],
      [2500, 5500],
      [5000, 8000],
      [9000, 9000],
      [end, end],
    ]));

  it('do not take a much later sentence for the same', () =>
    expect(alignedStops([told({ 0: 'leads' }), told({ 9000: 'leads' })], [], end)).toEqual([
      [0, 0],
      [9000, 9000],
      [end, end],
    ]));

  it('stop once if the second run only repeats what the first has just said', () => {
    const runs = [told({ 0: 'begins', 1000: 'leads' }), told({ 0: 'begins', 9000: 'leads' })] as const;
    expect(alignedStops(runs, [], end).map(([here]) => here)).toEqual([0, 9000, end]);
  });

  it('stop once for two answers to one question', () => {
    const runs = [told({ 0: 'asks', 1000: 'votes' }), told({ 0: 'asks', 1500: 'refuses' })] as const;
    expect(alignedStops(runs, [], end).map(([here]) => here)).toEqual([0, 1500, end]);
  });

  it('leave the first run at its alarm while the second goes on', () =>
    expect(alignedStops([told({ 1000: 'alarm' }), told({ 9000: 'leads' })], [], end).slice(-2)).toEqual([
      [1000, 9000],
      [1000, end],
    ]));

  it('do not stop twice for the sentence of a moment', () => {
    const obeys = { from: instant(4000), at: instant(4500), says: 'obeys', isAlarm: false };
    expect(alignedStops([[], [obeys]], [{ kind: 'rule', at: both(1000, 4000) }], end)).toHaveLength(2);
  });

  it('take a first run back that was played beyond its alarm', () =>
    expect(stopBeside([both(1000, 1000), both(1000, 9000)], both(5000, 5000), 1)).toEqual([1000, 9000]));

  it('go to the nearest stop that takes neither run the other way', () =>
    expect([1, -1].map((way) => stopBeside(stops, both(2200, 2200), way as 1))).toEqual([
      [2500, 5500],
      [0, 0],
    ]));
});
