import { interpolateNumber } from 'd3-interpolate';
import { type JSX, useMemo } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { type Instant, instant, stepIndex } from '../../../engine/kernel/ids';
import { at, slice } from '../../../engine/kernel/vector';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { endOf, instantOf } from '../../../engine/runs/timeline';
import { instantAt, lengthOf, secondAt } from '../../../engine/story/reading';
import type { Flight, Telling } from '../../../engine/story/telling';
import type { ToldRun } from '../../../state/player/story/told-run';
import { measure } from '../../layout/measures';
import type { FigureDrawings, FigureRequest, PrintedViewProps } from '../../layout/printed-view';
import { clearFlights } from './arrows';
import { LaneWords } from './lane-words';
import { MarkSign } from './mark-sign';
import { placeMarks } from './marks';
import { HatchPatterns, LaneNames, Lanes, Locks } from './past-time';
import { Label, wordsIn } from './period-labels';
import { labelsUntil } from './periods';
import { ClearArrows } from './present-time';
import { lanesIn, timeLayout } from './time-layout';
import type { TimeScale } from './time-scale';

export function timeFigure({ run, trace, range }: FigureRequest): FigureDrawings {
  const [from, to] = [instantOf(trace, stepIndex(range.from - 1)), instantOf(trace, stepIndex(range.to))];
  return [<PrintedTime key="view" run={run} trace={trace} from={from} to={to} />];
}

export interface PrintedTimeProps {
  readonly run: Pick<ToldRun, 'telling' | 'reading'>;
  readonly trace: AnyTrace;
  readonly from: Instant;
  readonly to: Instant;
}

const measures = measure({ width: 1440, height: 900 }, false);
const { width, margin, time } = measures;
/** At this length, marks and arrows in a row have room. */
const secondsInRow = 36;
/** More would not fit on a page. The rows of a longer run are denser. */
const mostRows = 8;

/** The time line on a page of paper: in rows, like music. */
export function PrintedTime(part: PrintedTimeProps): JSX.Element {
  const { run, trace, from, to } = part;
  const [first, last] = [secondAt(run.reading, from), secondAt(run.reading, to)];
  const count = Math.min(mostRows, Math.max(1, Math.ceil((last - first) / secondsInRow)));
  const secondOf = (row: number): number => interpolateNumber(first, last)(row / count);
  const names = trace.setup.processes.map(({ name }) => name);
  const layoutAt = (top: number) => timeLayout({ ...measures, time: { ...time, top } }, names);
  const { pitch } = layoutAt(0);
  const height = time.head + names.length * pitch;
  const clear = clearOf(run.telling, endOf(trace));
  return (
    <svg className="story-time" role="presentation" viewBox={`0 0 ${width} ${count * height + margin / 2}`}>
      <HatchPatterns />
      {Array.from({ length: count }, (_, row) => row * height).map((top, row) => (
        <Row key={top} {...part} layout={layoutAt(top)} seconds={[secondOf(row), secondOf(row + 1)]} clear={clear} />
      ))}
    </svg>
  );
}

/** The view Time at one instant: as much of the past as one row has room for. */
export function PrintedPast({ run, trace, now, width, height }: PrintedViewProps): JSX.Element {
  const present = secondAt(run.reading, now);
  const span = Math.max(1, Math.min(lengthOf(run.reading), (2 * secondsInRow * width) / measures.width));
  const first = Math.max(0, present - span);
  const names = trace.setup.processes.map(({ name }) => name);
  const layout = timeLayout({ ...measures, width, height, margin: 4, time: lanesIn(height, time.head) }, names);
  const clear = useMemo(() => clearOf(run.telling, endOf(trace)), [run, trace]);
  const right = interpolateNumber(layout.left, layout.right)((present - first) / span);
  return (
    <svg className="story-time" role="presentation" viewBox={`0 0 ${width} ${height}`}>
      <HatchPatterns />
      {present > first ? (
        <Row run={run} trace={trace} to={now} layout={{ ...layout, right }} seconds={[first, present]} clear={clear} />
      ) : (
        <LaneNames layout={layout} />
      )}
      <path d={`M${right} ${layout.firstLane - 6}V${height}`} stroke="var(--ink)" strokeWidth={2} />
    </svg>
  );
}

/** The messages that the reader should notice, for all sentences. */
function clearOf({ scenes, flights }: Telling, end: Instant): readonly Flight[] {
  const all = [...slice(flights)];
  return [...slice(scenes)].flatMap((scene, i) => {
    const now = at(scenes, i + 1)?.at ?? end;
    return clearFlights(all, scene, { since: scene.at, now }).filter((flight) => flight.at <= now);
  });
}

interface RowProps extends Omit<PrintedTimeProps, 'from'> {
  readonly layout: ReturnType<typeof timeLayout>;
  readonly seconds: readonly [number, number];
  readonly clear: readonly Flight[];
}

function Row({ run: { telling, reading }, trace, to, layout, seconds, clear }: RowProps): JSX.Element {
  const t = useWords();
  const [start, end] = [instant(instantAt(reading, seconds[0])), instant(instantAt(reading, seconds[1]))];
  const scale: TimeScale = { reading, seconds, positions: [layout.left, layout.right], readable: [start, end] };
  const marks = placeMarks(telling.lanes, scale, layout, t);
  // A message that crosses the end of a row belongs to the next one.
  const arrivesHere = ({ at, tokens }: Flight): boolean => tokens.length > 0 && at > start && at <= end;
  const lanes = {
    telling,
    flights: [...slice(telling.flights)].filter(arrivesHere),
    scale,
    layout,
    marks,
    usualWrite: trace.setup.timing.disk[1],
  };
  return (
    <>
      <LaneNames layout={lanes.layout} />
      <Lanes {...lanes} />
      <LaneWords {...lanes} />
      <Locks {...lanes} until={layout.right} />
      <ClearArrows {...lanes} clear={clear.filter(arrivesHere)} now={end} />
      {marks.map((mark) => (
        <MarkSign key={`${mark.lane} ${mark.x}`} mark={mark} layout={layout} />
      ))}
      <g className="time-periods" fontSize={layout.type.period}>
        {labelsUntil(to, telling.periods, layout.right, { scale, layout, words: wordsIn(t) }).map((label) => (
          <Label key={label.x} label={label} layout={layout} />
        ))}
      </g>
    </>
  );
}
