import { interpolateNumber } from 'd3-interpolate';
import type { Operation } from '../../engine/histories/operation';
import { callText } from '../../engine/histories/write-history';
import { type Lanes, labelWidth, lanesOf, leastGap, type Placed, type Span, type Tick } from './lanes';

export interface OperationSpan extends Span {
  readonly operation: Operation;
}
export type Bar = Placed<OperationSpan>;

export interface HistoryLayout extends Lanes<OperationSpan> {
  readonly clients: readonly string[];
  /** The time at a place, rounded as the history is. */
  timeAt(x: number): number;
  placeAt(time: number): number;
  /** The smallest change of a time. */
  readonly timeStep: number;
}

const longestLabel = 32;

/** The axis is even and about as wide as `room`, except where a label needs more. */
export function historyLayout(operations: readonly Operation[], room: number): HistoryLayout {
  const clients = [...new Set(operations.map(({ client }) => client))];
  const times = operations.flatMap(({ from, to }) => [from, to ?? from]);
  const unitsPerTime = room / (Math.max(...times) - Math.min(...times) || 10);
  const spans = operations.map((operation) => ({
    operation,
    lane: clients.indexOf(operation.client),
    from: operation.from,
    to: operation.to,
    width: labelWidth(`${operation.line}${callText(operation)}`.slice(1, longestLabel)),
  }));
  const tickWidth = labelWidth(String(Math.max(...times))) - 20;
  const lanes = lanesOf(spans, clients.length, { gapOf: (time) => Math.max(leastGap, time * unitsPerTime), tickWidth });
  const decimals = Math.max(0, ...times.map((time) => String(time).split('.')[1]?.length ?? 0));
  return {
    ...lanes,
    clients,
    timeStep: 10 ** -decimals,
    timeAt: (x) => Number(Math.max(0, interpolated(lanes.instants, 'x', x, 1 / unitsPerTime)).toFixed(decimals)),
    placeAt: (time) => interpolated(lanes.instants, 'at', time, unitsPerTime),
  };
}

/** The other coordinate of a point on the axis. `slope` holds beyond its ends. */
function interpolated(points: readonly Tick[], known: keyof Tick, value: number, slope: number): number {
  const wanted = known === 'x' ? 'at' : 'x';
  const [before, after] = [points.findLast((each) => each[known] <= value), points.find((each) => each[known] > value)];
  if (before && after)
    return interpolateNumber(before[wanted], after[wanted])((value - before[known]) / (after[known] - before[known]));
  const end = before ?? after ?? { at: 0, x: 0 };
  return end[wanted] + (value - end[known]) * slope;
}

/** A place within each bar of a linearization. They rise from one to the next. */
export function instantsOf(order: readonly Bar[]): readonly number[] {
  return order.map((_, i) => {
    const earliest = Math.max(...order.slice(0, i + 1).map(({ left }) => left));
    const latest = Math.min(...order.slice(i).map(({ right }) => right));
    return earliest + ((latest - earliest) * (i + 1)) / (order.length + 1);
  });
}

/** What the user has taken of a bar. */
export type Grip = 'start' | 'whole' | 'end';

/** The operation after its grip has moved to a time. The grip of a whole bar is at its start. */
export function movedTo(operation: Operation, grip: Grip, time: number): Operation {
  const { from, to } = operation;
  const at = rounded(Math.max(0, time));
  if (grip === 'start') return { ...operation, from: Math.min(at, to ?? at) };
  if (grip === 'end') return to === null ? operation : { ...operation, to: Math.max(at, from) };
  return { ...operation, from: at, to: to === null ? null : rounded(to - from + at) };
}

/** In floating point, 0.1 + 0.2 has seventeen digits. */
const rounded = (time: number): number => Number(time.toFixed(9));
