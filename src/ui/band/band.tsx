import { type CSSProperties, type JSX, type ReactNode, useId, useMemo } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import type { Box } from './box';
import { ChapterSlider } from './chapter-slider';
import { type BandMeasures, barHeights, viewBox } from './layout';
import { ViewPane } from './view-pane';
import { ViewTabs } from './view-tabs';
import './band.css';

interface BandProps {
  readonly measures: BandMeasures;
  /** The controls before the slider. */
  readonly children?: ReactNode;
  readonly hasTabs?: boolean;
  /** Draws the view Time, if this screen has a time line of its own. */
  readonly time?: (box: Box) => JSX.Element;
}

/** Below the stage: the controls, the chapters as a slider, and one view. */
export function Band({ measures, children, hasTabs = true, time }: BandProps): JSX.Element {
  const t = useWords();
  const id = useId();
  const { kind, width, margin } = measures;
  const { top, view } = measures.band;
  const box = useMemo(() => viewBox(measures), [measures]);
  const place = { '--band-top': top, '--bar-height': barHeights[kind], '--margin': margin } as CSSProperties;
  return (
    <div className={`band is-${kind}`} style={place} data-testid="band">
      <div className="band-bar">
        {children}
        <ChapterSlider most={width < 1000 ? 4 : 9} />
        {hasTabs && <ViewTabs view={view} paneId={id} canClose={kind === 'phone'} />}
      </div>
      {view !== null && (
        <div id={id} className="band-pane" role="tabpanel" aria-label={t(`story.view.${view}`)}>
          <ViewPane {...{ view, box, time }} />
        </div>
      )}
    </div>
  );
}
