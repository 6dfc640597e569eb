import { describe, expect, it } from 'vitest';
import type { Tally } from '../../engine/contract/story';
import type { ProcessId } from '../../engine/kernel/ids';
import { placesOf, type Quorum, shownTally } from './places-of';

const id = (number: number): ProcessId => number as ProcessId;
const why = { sentence: { id: 'why', values: {} }, holds: false, count: null, step: null };
const quorumOf = (need: number, counted: number[], coming: number[], missing: number[]): Quorum => ({
  ...{ name: null, need },
  have: [...coming.map((n) => ({ id: id(n), coming: true })), ...counted.map((n) => ({ id: id(n), coming: false }))],
  missing: missing.map((n) => ({ id: id(n), why })),
});

describe('the places of a quorum', () => {
  it('start with those who count, then the answers on their way, then empty ones', () => {
    const { needed, later } = placesOf(quorumOf(3, [4], [3], [1, 2, 5]), () => true);
    expect(needed).toEqual([{ type: 'counted', id: 4 }, { type: 'coming', id: 3 }, { type: 'empty' }]);
    expect(later).toEqual([]);
  });

  it('show behind the line who counted after the quorum was full', () => {
    expect(placesOf(quorumOf(2, [4, 3, 1], [5], []), () => true).later).toEqual([{ type: 'counted', id: 1 }]);
  });

  it('are impossible if too few of the missing ones can answer', () => {
    const { needed } = placesOf(quorumOf(3, [5], [], [1, 2, 3, 4]), (other) => other === 4);
    expect(needed).toEqual([{ type: 'counted', id: 5 }, { type: 'empty' }, { type: 'impossible' }]);
  });
});

describe('the tally that the page shows', () => {
  const tallyOf = (name: string, part: Partial<Tally>): Tally => ({
    ...{ of: { id: name, values: {} }, by: 'nobody', slot: null, value: null, era: 'vacant', note: null },
    ...{ enough: false, quorums: [] },
    ...part,
  });
  const shown = (...tallies: readonly Tally[]) => {
    const { tally, more } = shownTally(tallies);
    return [tally?.of.id, more];
  };

  it('is the oldest unfinished write, with the number of those that wait behind it', () => {
    const [first, second, third] = [1, 2, 3].map((slot) => tallyOf(`write ${slot}`, { slot, era: 1 })) as [
      Tally,
      Tally,
      Tally,
    ];
    expect(shown({ ...first, enough: true }, second, third)).toEqual(['write 2', 1]);
  });

  it('is that of the election, also once it is full, while an old leader still counts a write', () => {
    const old = tallyOf('old write', { slot: 1, era: 1 });
    expect(shown(tallyOf('votes', {}), old)).toEqual(['votes', 0]);
    expect(shown(tallyOf('votes', { enough: true }), old)).toEqual(['votes', 0]);
  });
});
