import { useEffect, useLayoutEffect } from 'react';
import type { PerformedLesson, PerformedStop } from '../../../../engine/lessons/perform-lesson';
import { ranks, storedPages } from './stored-pages';
import { useWindowPixels } from './use-window-pixels';

/** The page of a stop and its neighbours, however many runs lie between. The most urgent comes first. */
export function pagesAround(stops: readonly Pick<PerformedStop, 'page'>[], at: number): readonly number[] {
  const [next, ...later] = stops.slice(at + 1).flatMap(({ page }) => page ?? []);
  const previous = stops.slice(0, at).findLast(({ page }) => page !== undefined)?.page;
  return [stops[at]?.page, next, previous, ...later.slice(0, 2)].filter((page) => page !== undefined);
}

/** A page can take seconds to draw, and a press must show it at once. */
export function PagesAhead({
  lesson: { pdf, stops },
  at,
}: {
  readonly lesson: PerformedLesson;
  readonly at: number;
}): null {
  const room = useWindowPixels();
  useLayoutEffect(() => {
    if (pdf === undefined) return;
    const held = pagesAround(stops, at).map((page, i) => storedPages.hold({ pdf, page, room }, ranks.ahead + i));
    return () => {
      for (const release of held) release();
    };
  }, [pdf, stops, at, room]);
  useEffect(() => {
    window.addEventListener('online', storedPages.retry);
    return () => window.removeEventListener('online', storedPages.retry);
  }, []);
  return null;
}
