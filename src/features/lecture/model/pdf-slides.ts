import { hasBody, type Lecture, type LectureStop, withStops, withText } from './lecture';
import { slideStop } from './new-stops';

/** A PDF that has been checked and stored. */
export interface Pdf {
  readonly id: string;
  /** One for each page. It can be empty. */
  readonly titles: readonly string[];
}

/** All pages share its stage block, so that it is performed once. */
const emptySlide = slideStop();

const titled = (stop: LectureStop, title = ''): LectureStop =>
  withText(stop, 'en', { headline: title.replace(/\s+/g, ' ').trim(), richHeadline: undefined });

const pageStop = ({ titles }: Pdf, page: number): LectureStop => titled({ ...emptySlide, page }, titles[page - 1]);

/** 0 if the lecture shows no page. */
export const highestPage = ({ stops }: Pick<Lecture, 'stops'>): number =>
  Math.max(0, ...stops.map(({ page = 0 }) => page));

/** The pages of the PDF that no slide shows. */
export function missingPages({ stops }: Lecture, { titles }: Pdf): readonly number[] {
  const shown = new Set(stops.map(({ page }) => page));
  return titles.map((_, i) => i + 1).filter((page) => !shown.has(page));
}

/** Gives a lecture its first PDF. The pages come before the stop `at`. */
export const withPdf = (lecture: Lecture, pdf: Pdf, at: number): Lecture =>
  withStops(
    { ...lecture, pdf: pdf.id },
    at,
    0,
    pdf.titles.map((_, i) => pageStop(pdf, i + 1)),
  );

/**
 * Replaces a PDF that had `oldLength` pages. The order stays, and so removed pages stay out. If the new one lacks a page, a slide
 * keeps what the lecturer wrote for it.
 */
export function withPdfReplaced(lecture: Lecture, pdf: Pdf, oldLength: number): Lecture {
  const stops = lecture.stops.flatMap((stop) => {
    if (stop.page === undefined) return stop;
    if (stop.page <= pdf.titles.length) return titled(stop, pdf.titles[stop.page - 1]);
    return stop.comments || hasBody(stop) ? { ...stop, page: undefined } : [];
  });
  const kept = { ...lecture, pdf: pdf.id, stops };
  if (highestPage(kept) === 0) return withPdf(kept, pdf, 0);
  return withPages(
    kept,
    pdf,
    missingPages(kept, pdf).filter((page) => page > oldLength),
  );
}

/** Puts each page before the first higher one, or at the end. So no other stop leaves the page that it follows. */
export const withPages = (lecture: Lecture, pdf: Pdf, pages: readonly number[]): Lecture =>
  pages.reduce((before, added) => {
    const higher = before.stops.findIndex(({ page = 0 }) => page > added);
    return withStops(before, higher === -1 ? before.stops.length : higher, 0, [pageStop(pdf, added)]);
  }, lecture);
