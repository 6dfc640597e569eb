import { type CSSProperties, type JSX, useMemo, useRef } from 'react';
import { lengthOf } from '../../../engine/story/reading';
import type { SharedTime } from '../time/story-time';
import type { TimeLayout } from '../time/time-layout';
import { positionOf, timeScale } from '../time/time-scale';
import { TimeSlider } from '../time/time-slider';
import { usePlayhead } from '../time/use-playhead';
import { useStoryMeasures, useToldRun } from '../use-story';
import { LogsPicture } from './log-table';
import './logs-band.css';

interface LogsBandProps {
  readonly layout: TimeLayout;
  readonly shared: SharedTime | undefined;
}

/** The last line of a laptop ends here, also in a higher window. A phone keeps its last line for links and offers. */
const [laptopEnd, phoneLine] = [896, 28];
const wideFrom = 1000;

/** The logs in the place of the time line. A thin slider is all that is left of that. */
export function LogsBand({ layout, shared }: LogsBandProps): JSX.Element {
  const { kind, margin, width } = useStoryMeasures();
  const { top, bottom, type } = layout;
  const isLaptop = kind === 'laptop';
  const place = {
    '--top': top,
    '--height': bottom - top,
    '--spare': isLaptop ? bottom - laptopEnd : kind === 'phone' && !shared ? phoneLine : 2,
    '--left': margin,
    '--size': kind === 'phone' ? 15 : type.period,
    '--small': type.duration,
  };
  return (
    <>
      <div
        className="logs-band"
        data-key={isLaptop ? 'below' : width >= wideFrom ? 'beside' : 'above'}
        style={place as CSSProperties}
      >
        <LogsPicture />
      </div>
      <Track layout={layout} shared={shared} y={isLaptop ? top + 24 : top + 1} />
    </>
  );
}

interface TrackProps extends LogsBandProps {
  readonly y: number;
}

/** The pointer can be this far above or below the track. */
const reach = 12;

function Track({ layout, shared, y }: TrackProps): JSX.Element {
  const own = useToldRun();
  const { reading } = shared ?? own;
  const { width, left, right, bottom } = layout;
  const scale = useMemo(() => timeScale(reading, [0, lengthOf(reading)], { left, right }), [reading, left, right]);
  const knob = useRef<SVGCircleElement>(null);
  usePlayhead((when) => {
    const x = positionOf(scale, when).toFixed(1);
    // Writing the same value again would paint it again.
    if (knob.current?.getAttribute('cx') !== x) knob.current?.setAttribute('cx', x);
  });
  return (
    // biome-ignore lint/a11y/noSvgWithoutTitle: its slider has a name
    <svg className="story-time logs-track" viewBox={`0 0 ${width} ${bottom}`}>
      <path d={`M${left} ${y}H${right}`} />
      <circle ref={knob} className="time-knob" cy={y} r={6} />
      <TimeSlider scale={scale} layout={{ ...layout, top: y - reach, bottom: y + reach }} hold={() => {}} />
    </svg>
  );
}
