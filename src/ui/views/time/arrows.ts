import type { Story } from '../../../engine/contract/story';
import { entries } from '../../../engine/kernel/agenda';
import type { Instant } from '../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { slice } from '../../../engine/kernel/vector';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import type { Flight, Lane, Scene, Telling } from '../../../engine/story/telling';
import { eraInk, paintOf } from '../../stage/era-colour';
import { short } from './lanes';
import { laneTop, type TimeLayout } from './time-layout';
import { positionOf, type TimeScale } from './time-scale';

/** The way of a message from lane to lane. */
export interface Arrow {
  readonly colour: string;
  readonly from: readonly [number, number];
  readonly to: readonly [number, number];
}

export type ArrowOf = (flight: Flight) => Arrow;

export function arrowsOn(lanes: readonly Lane[], scale: TimeScale, layout: TimeLayout): ArrowOf {
  const laneOf = new Map(lanes.map(({ id }, i) => [id, i]));
  return ({ from, to, sentAt, at, tokens }) => {
    const [a, b] = [laneOf.get(from) ?? 0, laneOf.get(to) ?? 0];
    const [start, end] = a < b ? [layout.bar, -1] : [0, layout.bar + 1];
    return {
      colour: eraInk(paintOf(tokens[0])),
      from: [positionOf(scale, sentAt), laneTop(layout, a) + start],
      to: [positionOf(scale, at), laneTop(layout, b) + end],
    };
  };
}

/** All messages that the time line shows, by the time of their end. Some have not arrived when the known run ends. */
export function shownFlights(
  { flights }: Telling,
  { head: { world } }: AnyTrace,
  story: Story<ProtocolTypes>,
): readonly Flight[] {
  const pending = entries(world.agenda).flatMap((item): Flight[] => {
    if (item.type !== 'arrive' || item.parcel.type !== 'message') return [];
    const { id, from, to, sentAt, at, isDoomed: lost } = item;
    return [{ id, from, to, sentAt, at, tokens: story.tokens(item.parcel.message, world), changed: false, lost }];
  });
  return [...slice(flights), ...pending].filter(({ tokens }) => tokens.length > 0);
}

/**
 * The messages that the reader should notice: those that the sentence is about. If it names none, those of its processes
 * that change something. This is settled for the whole flight, so that no arrow flickers.
 */
export function clearFlights(
  flights: readonly Flight[],
  { claim }: Scene,
  { since, now }: { readonly since: Instant; readonly now: Instant },
): readonly Flight[] {
  const idsOf = (type: 'process' | 'message'): ReadonlySet<number> =>
    new Set(claim.about.flatMap((subject) => (subject.type === type ? [subject.id] : [])));
  const [processes, messages] = [idsOf('process'), idsOf('message')];
  const isClear = ({ id, from, to, sentAt, changed }: Flight): boolean => {
    if (sentAt > now) return false;
    if (messages.size > 0) return messages.has(id);
    return changed && (processes.size === 0 || processes.has(from) || processes.has(to));
  };
  // A sentence that names several messages counts them. So they can be in any chapter, and all look alike.
  const isSum = messages.size > 1;
  const clear: Flight[] = [];
  const arrived = flights.findLastIndex(({ at }) => at <= now);
  for (let i = arrived + mostInFlight; i >= 0 && clear.length < (messages.size || mostClear); i--) {
    const flight = flights[i];
    if (flight !== undefined && flight.at <= since && !isSum) break;
    if (flight !== undefined && isClear(flight)) clear.push(isSum ? { ...flight, changed: true } : flight);
  }
  return clear;
}

/** Messages in flight are among the next arrivals. */
const mostInFlight = 200;
/** In a crowd, the reader can follow only the newest. */
const mostClear = 30;

/** One path for the arrows of each colour. */
export function arrowPaths(arrows: readonly Arrow[], drawn: (arrow: Arrow) => string): ReadonlyMap<string, string> {
  const paths = new Map<string, string>();
  for (const arrow of arrows) paths.set(arrow.colour, (paths.get(arrow.colour) ?? '') + drawn(arrow));
  return paths;
}

export const lineOf = ({ from: [x1, y1], to: [x2, y2] }: Arrow): string =>
  `M${short(x1)} ${short(y1)}L${short(x2)} ${short(y2)}`;

/** A filled triangle at the end. */
export function headOf({ from: [x1, y1], to: [x2, y2] }: Arrow, size: number): string {
  const angle = Math.atan2(y2 - y1, x2 - x1);
  const corner = (turn: number): string =>
    `${short(x2 - size * Math.cos(angle + turn))} ${short(y2 - size * Math.sin(angle + turn))}`;
  return `M${short(x2)} ${short(y2)}L${corner(-0.4)}L${corner(0.4)}z`;
}
