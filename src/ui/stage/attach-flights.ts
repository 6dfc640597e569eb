import { select } from 'd3-selection';
import { type Flight, isSwarm, moveLessThan, placeOf } from './flights';
import { jointOf, laidOf, tipOf } from './tail-path';
import type { MoveFlights } from './use-flight';
import { translateTo } from './ways';

/**
 * Moves every vote, proposal and heartbeat on the stage. React draws their elements once for each step, in `messages.tsx`, and
 * binds a flight to each. In every frame, `useFlight` calls the returned function with the playhead.
 */
export function attachFlights(group: SVGGElement, tailGroup: SVGGElement): MoveFlights {
  const messages = select(group).selectAll<SVGGElement, Flight>('.sky-crowd > g, .sky-messages > g, .sky-heartbeat');
  const sinking = messages.filter(({ look }) => look !== 'dot');
  const tails = select(tailGroup).selectAll<SVGGElement, Flight>('.sky-tail');
  const [laid, tips] = [tails.select('.sky-laid'), tails.select('.sky-tip')];
  const flights = [...new Set([...messages.data(), ...tails.data()])];
  let [moved, wasMoving] = [Number.NaN, false];
  return (now, isMoving) => {
    // While the reader reads, messages crawl. Each move makes the browser paint the sky again.
    if (isMoving && wasMoving && moveLessThan(leastMove(flights), flights, moved, now)) return;
    messages.attr('transform', (flight) => translateTo(placeOf(flight, now)));
    sinking.attr('visibility', (flight) => visibilityOf(flight, now, isMoving));
    tails.attr('visibility', (flight) => (now > flight.at ? 'hidden' : visibilityOf(flight, now, isMoving)));
    tips.attr('d', (flight) => tipOf(flight, now));
    laid
      .filter((flight) => Number.isNaN(moved) || jointOf(flight, now) !== jointOf(flight, moved))
      .attr('d', (flight) => laidOf(flight, now));
    [moved, wasMoving] = [now, isMoving];
  };
}

/** Nobody sees a smaller move, in design units. A swarm is slow to paint, and moves in whole units, as on the canvas. */
const leastMove = (flights: readonly Flight[]): number => (isSwarm(flights) ? 1 : 0.3);

/** A message sinks behind its card only while time moves. If time stands still, half of it would be hidden. */
export const visibilityOf = ({ hiddenAt, at }: Flight, now: number, isMoving: boolean): string | null =>
  now < hiddenAt && (isMoving || now <= at) ? null : 'hidden';
