import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { voteStop } from './new-stops';
import { pageStop } from './pdf-slides';
import { withPdfReplaced } from './replace-pdf';

/** A page for each letter. `_` has no text. */
function pdfOf(letters, id = 'new') {
  const titles = [...letters].map((letter) => letter.replace('_', ''));
  return { id, titles, lines: titles.map((title) => [title]) };
}

/** `B` is a page, `B!` has a comment, `v` is a vote, and `vB` stands on that page. `?` marks a doubt. */
function replaced(stops, letters, { hasOld = true } = {}) {
  const old = pdfOf('ABCDEF', 'old');
  const stopOf = (name) => {
    const page = old.titles.findIndex((title) => name.includes(title)) + 1 || undefined;
    return name[0] === 'v' ? { ...voteStop(), page } : { ...pageStop(old, page), comments: name[1] };
  };
  const nameOf = ({ kind, page, comments, doubt }) =>
    [kind === 'predict' ? 'v' : '', letters[page - 1], comments, doubt && `?${doubt.title}`].join('');
  const lecture = { pdf: old.id, stops: stops.split(' ').map(stopOf) };
  return withPdfReplaced(lecture, pdfOf(letters), hasOld ? old : null)
    .stops.map(nameOf)
    .join(' ');
}

it.each([
  ['v A B! vB v C D E F', 'XABYCDEF', 'v X A B! vB v Y C D E F'],
  ['A B! v C D E F', 'ACDEBF', 'A C D E B! v F'],
  ['A B! vB v C D E F', 'CDAEF', 'C D A !?B v?B v?B E F'],
  ['A B v C D E F', 'AXCDEF', 'A X v?B C D E F'],
  ['A C v D F', 'XABCDEF', 'X A C v D F'],
  ['A B C D E F vA', 'XABCDEF', 'X A B C D E F vA'],
  ['E v F A B C D', 'AXBCDEYF', 'E v Y F A X B C D'],
  ['A E v B C D F', 'AXEBCDF', 'A X E v B C D F'],
])('“%s” with the pages %s becomes “%s”, also without the old PDF', (stops, letters, expected) => {
  expect(replaced(stops, letters)).toBe(expected);
  expect(replaced(stops, letters, { hasOld: false })).toBe(expected);
});

it('moves a vote whose slide was removed, which needs the old PDF', () => {
  expect(replaced('A vB v C D E F', 'ACDEFB')).toBe('A C D E F vB v');
  expect(replaced('A vB v C D E F', 'ACDEFB', { hasOld: false })).toBe('A v? v? C D E F B');
});

it('shows the whole PDF if it has none of the shown pages', () => expect(replaced('F v', 'AB')).toBe('v?F A B'));

it('loses no stop, and each either follows its page or has a doubt', async () => {
  const letters = fc.shuffledSubarray([...'ABCDEFGHOO___'], { minLength: 1 });
  const cases = letters.chain((old) =>
    fc.tuple(fc.constant(old), letters, fc.shuffledSubarray([...old.keys()], { minLength: 1 }), fc.boolean()),
  );
  const holds = ([oldLetters, newLetters, shown, hasOld]) => {
    const [old, pdf] = [pdfOf(oldLetters, 'old'), pdfOf(newLetters)];
    const stops = shown.flatMap((i) =>
      [pageStop(old, i + 1), { ...voteStop(), page: i + 1 }, voteStop()].map((stop, k) => ({
        ...stop,
        comments: `${oldLetters[i]} ${i} ${k}`,
      })),
    );
    const lecture = { pdf: old.id, stops };
    const next = withPdfReplaced(lecture, pdf, hasOld ? old : null).stops;
    const commentsOf = (all) => all.flatMap(({ comments }) => comments ?? []);
    expect(commentsOf(next).sort()).toEqual(commentsOf(stops).sort());
    const pages = next.flatMap(({ kind, page }) => (kind === 'slide' && page) || []);
    expect(new Set(pages).size).toBe(shown.length === oldLetters.length ? newLetters.length : pages.length);
    for (const [i, { comments, doubt }] of next.entries()) {
      if (comments === undefined) continue;
      const { page } = next.slice(0, i + 1).findLast((stop) => stop.page) ?? {};
      if (doubt === undefined) expect(newLetters[page - 1]).toBe(comments[0]);
      else expect(newLetters.filter((letter) => /[A-H]/.test(letter))).not.toContain(comments[0]);
    }
    expect(commentsOf(withPdfReplaced(lecture, pdfOf(oldLetters), old).stops)).toEqual(commentsOf(stops));
  };
  await fc.assert(fc.property(cases, holds), { seed: 5, numRuns: 300 });
});
