import { describe, expect, it } from 'vitest';
import { pageCache } from './page-cache';
import { pagesAround } from './pages-ahead';
import { pdfQueue } from './pdf-queue';

function setUp(stored = new Set(['a', 'b'])) {
  const pictures = [];
  const closed = [];
  const fileOf = (id) => ({
    read: async (page) => (page === 999 ? Promise.reject(new Error('no such page')) : []),
    draw: async (page, room) => pictures[pictures.push({ page, ...room }) - 1],
    close: async () => closed.push(id),
  });
  const cache = pageCache(pdfQueue(async (id) => (stored.has(id) ? fileOf(id) : 'missing')));
  const shown = [];
  const hold = (page, rank = 0, pdf = 'a') =>
    cache.hold({ pdf, page, room: { width: 16, height: 9 } }, rank, (got) => shown.push(got.picture?.page ?? got));
  return { cache, hold, pictures, shown, closed };
}

/** The fake file needs only microtasks. */
const settled = () => new Promise(setImmediate);

describe('the pages of a PDF', () => {
  it('are drawn once each, show at once when drawn ahead, and leave memory afterwards', async () => {
    const { hold, pictures, shown } = setUp();
    const stops = Array.from({ length: 300 }, (_, i) => ({ page: i + 1 }));
    let held = [hold(1)];
    for (const [at, { page }] of stops.entries()) {
      await settled();
      expect(pictures.filter(({ width }) => width > 0).length).toBeLessThanOrEqual(5);
      for (const release of held) release();
      shown.length = 0;
      held = pagesAround(stops, at).map((each, rank) => hold(each, rank));
      expect(shown[0]).toBe(page);
    }
    expect(pictures).toHaveLength(300);
  });

  it('are neighbours across the runs between them', () => {
    expect(pagesAround([{ page: 1 }, { page: 2 }, {}, {}, {}, { page: 3 }], 3)).toEqual([3, 2]);
  });

  it('are drawn by urgency, and not at all once the lecturer has moved on', async () => {
    const { hold, pictures } = setUp();
    hold(1, 2);
    hold(2, 3);
    hold(3, 1)();
    hold(2, 0);
    await settled();
    expect(pictures.map(({ page }) => page)).toEqual([2, 1]);
  });

  it('go on after a damaged one', async () => {
    const { hold, shown } = setUp();
    hold(999);
    hold(2);
    await settled();
    expect(shown).toEqual(['damaged', 2]);
  });

  it('show once a missing file has arrived', async () => {
    const stored = new Set();
    const { cache, hold, shown } = setUp(stored);
    hold(1);
    await settled();
    stored.add('a');
    cache.retry();
    await settled();
    expect(shown).toEqual(['missing', 1]);
  });

  it('close the file that another has replaced', async () => {
    const { hold, closed } = setUp();
    hold(1, 0, 'a');
    hold(1, 0, 'b');
    await settled();
    expect(closed).toEqual(['a']);
  });
});
