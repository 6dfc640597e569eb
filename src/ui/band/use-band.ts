import { type CSSProperties, useMemo } from 'react';
import { currentTrace } from '../../engine/runs/selectors';
import { useChosenView } from '../../state/page/chosen-view';
import { usePlayer } from '../../state/player/use-player';
import type { Measures } from '../layout/measures';
import { type BandMeasures, cardsEnd, withBand } from './layout';
import { useShownView } from './shown-view';

/** The measures of a page with one run and its band. The sheet of a phone is closed until somebody chooses a view. */
export function useBandMeasures(page: Measures, hasViews = true): BandMeasures {
  const shown = useShownView();
  const isClosed = useChosenView() === null && page.kind === 'phone';
  const mainView = usePlayer(({ entry }) => entry.mainView ?? null);
  const view = !hasViews ? mainView : isClosed ? null : shown;
  const story = usePlayer(({ entry }) => entry.story);
  const world = usePlayer((state) => (view === 'logs' ? currentTrace(state).head.world : null));
  const logs = useMemo(() => (world && story.logs?.(world).rows.length) ?? 0, [story, world]);
  return useMemo(() => withBand(page, { view, hasViews, logs }), [page, view, hasViews, logs]);
}

/** Tells the style sheets where the band leaves room for the texts of the stage. */
export const edgesOf = (measures: Measures): CSSProperties =>
  ({ '--band-top': measures.band?.top, '--cards-end': cardsEnd(measures) }) as CSSProperties;
