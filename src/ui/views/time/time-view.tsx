import { type CSSProperties, type JSX, useMemo } from 'react';
import type { ViewProps } from '../../layout/box';
import type { Measures } from '../../layout/measures';
import { MeasuresContext, useStoryMeasures } from '../../layout/use-story';
import { textSizeIn } from '../text-size';
import { StoryTime, type StoryTimeProps } from './story-time';
import { lanesIn, zoomFor } from './time-layout';

/** The knob and the marks at the ends of the lanes reach this far out of the box. */
const overhang = 14;

/** The time line as a view of the band. */
export function TimeView({ box, ...time }: ViewProps & StoryTimeProps): JSX.Element {
  const page = useStoryMeasures();
  const zoom = zoomFor(textSizeIn(box, 0), page.kind);
  const [width, height] = [box.width / zoom, box.height / zoom];
  const measures = useMemo(
    (): Measures => ({
      ...page,
      width: width + 2 * overhang,
      height,
      margin: overhang,
      time: lanesIn(height, page.time.head),
    }),
    [page, width, height],
  );
  return (
    <div className="time-view" style={{ '--overhang': overhang * zoom } as CSSProperties}>
      <MeasuresContext value={measures}>
        <StoryTime {...time} />
      </MeasuresContext>
    </div>
  );
}
