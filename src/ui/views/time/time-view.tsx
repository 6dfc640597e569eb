import { type CSSProperties, type JSX, useMemo } from 'react';
import type { ViewProps } from '../../band/box';
import type { Measures } from '../../layout/measures';
import { MeasuresContext, useStoryMeasures } from '../../use-story';
import { StoryTime, type StoryTimeProps } from './story-time';
import { lanesIn } from './time-layout';

/** The knob and the marks at the ends of the lanes reach this far out of the box. */
const overhang = 14;

/** The time line as a view of the band. */
export function TimeView({ box: { width, height }, ...time }: ViewProps & StoryTimeProps): JSX.Element {
  const page = useStoryMeasures();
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
    <div className="time-view" style={{ '--overhang': overhang } as CSSProperties}>
      <MeasuresContext value={measures}>
        <StoryTime {...time} />
      </MeasuresContext>
    </div>
  );
}
