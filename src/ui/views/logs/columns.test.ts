import { describe, expect, it } from 'vitest';
import { columnsOf, longest, slotsThatFit, slotsToOpen } from './columns';
import { rangeOf } from './layout';

const entry = (slot, label = '1', committed = true) => ({ command: `x = ${slot}`, label, committed, where: 'disk' });
const row = (length, entryAt = (slot) => entry(slot)) => ({
  snapshot: null,
  entries: Array.from({ length }, (_, i) => entryAt(i + 1)),
});

/** A slot has the width 3, and a fold 1. Folds are in brackets. */
function head(rows, width, marked = []) {
  const slots = slotsThatFit(rows, marked, { width, widthOf: ({ isFold }) => (isFold ? 1 : 3) });
  return columnsOf(slots, longest(rows))
    .map((column) => (column.isFold ? `[${rangeOf(column)}]` : rangeOf(column)))
    .join(' ');
}

describe('the slots that the logs show', () => {
  it('are all, if they fit', () => expect(head([row(4), row(2)], 12)).toBe('1 2 3 4'));

  it('are the newest, if the logs agree', () => expect(head([row(200), row(200)], 12)).toBe('[1–197] 198 199 200'));

  it('include the place where two logs part', () => {
    const rows = [row(200), row(150, (slot) => entry(slot, slot < 90 ? '1' : '2'))];
    expect(head(rows, 11)).toBe('[1–88] 89 90 [91–199] 200');
    expect(head(rows, 1)).toBe('[1–89] 90 [91–200]');
  });

  it('include the end of a short log, a hole, and the first entry that is not committed', () => {
    expect(head([row(200), row(50)], 8)).toBe('[1–49] 50 [51–199] 200');
    expect(head([row(200, (slot) => (slot === 7 || slot === 40 ? null : entry(slot)))], 12)).toBe(
      '[1–6] 7 [8–39] 40 [41–199] 200',
    );
    expect(head([row(200, (slot) => entry(slot, '1', slot < 120))], 8)).toBe('[1–119] 120 [121–199] 200');
  });

  it('include a marked slot', () => expect(head([row(200)], 8, [32])).toBe('[1–32] 33 [34–199] 200'));

  it('leave out what only snapshots have', () =>
    expect(head([{ ...row(2), snapshot: { length: 5 } }], 99)).toBe('[1–5] 6 7'));

  it('can all be reached by opening folds', () => {
    let slots = [999];
    for (let clicks = 0; clicks < 5; clicks++)
      slots = [...slots, ...slotsToOpen(columnsOf(slots, 1000).find(({ isFold }) => isFold))];
    expect(columnsOf(slots, 1000).map(({ to }) => to)).toEqual(Array.from({ length: 1000 }, (_, i) => i + 1));
  });
});
