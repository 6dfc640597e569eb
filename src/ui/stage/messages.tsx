import { select } from 'd3-selection';
import { type JSX, memo } from 'react';
import { paintOf } from './era-colour';
import { beatRadius, type Flight, type Flights, hasName, moveLessThan, placeOf, shareOf, withTails } from './flights';
import { eraClass } from './mark';
import { Marks, Pill } from './pill';
import { translateTo, type Way } from './ways';

interface MessagesProps extends Pick<Flights, 'large' | 'heartbeats'> {
  readonly size: number;
  readonly now: number;
  /** A picture that never moves needs only the present look of each message. */
  readonly isStill?: boolean;
}

/** They lie below all messages. Otherwise a label on the same way would look struck out. */
export const Tails = ({ now, ...flights }: Omit<Flights, 'losses'> & { readonly now: number }): JSX.Element => (
  <g className="sky-ways">
    {withTails(flights).map((flight) => (
      <g
        key={flight.id}
        ref={boundTo(flight)}
        className={`${flight.size === 'full' ? 'sky-tail' : 'sky-tail is-thin'} ${colourOf(flight)}`}
      >
        {flight.size === 'full' && !flight.isOnWire && <Ahead way={flight.way} />}
        <path className="sky-laid" d={laidOf(flight, now)} />
        <path className="sky-tip" d={tipOf(flight, now)} />
      </g>
    ))}
  </g>
);

/** Heartbeats and the messages with text. React draws them once for each step, and D3 moves them with every frame. */
export const Messages = ({ large, heartbeats, size, now, isStill = false }: MessagesProps): JSX.Element => (
  <>
    {heartbeats.map((flight) => (
      <circle
        key={flight.id}
        ref={boundTo(flight)}
        className={`sky-heartbeat ${colourOf(flight)}`}
        r={beatRadius(size)}
        transform={translateTo(placeOf(flight, now))}
      />
    ))}
    <g className="sky-messages">
      {large.map((flight) => (
        <g key={flight.id} ref={boundTo(flight)} transform={translateTo(placeOf(flight, now))} data-type={flight.type}>
          {!(isStill && hasName(flight, now)) && (
            <g className="sky-marks" display={displayIf(!hasName(flight, now))}>
              <Marks tokens={flight.tokens} height={size} />
            </g>
          )}
          {(isStill ? hasName(flight, now) : flight.named !== null) && (
            <g className="sky-pill" display={displayIf(hasName(flight, now))}>
              <Pill tokens={flight.tokens} height={size} />
            </g>
          )}
        </g>
      ))}
    </g>
  </>
);

/** The ways of the votes that have a label but no tail. They never move, and lie below the labels. */
export const LabelledWays = ({ crowd }: Pick<Flights, 'crowd'>): JSX.Element[] =>
  crowd
    .filter(({ named, isOnWire }) => named !== null && !isOnWire)
    .map((flight) => (
      <g key={flight.id} className={`sky-arc ${colourOf(flight)}`}>
        <Ahead way={flight.way} />
      </g>
    ));

/** Without a wire, only this line shows where a message goes. */
const Ahead = memo(({ way }: { readonly way: Way }): JSX.Element => <path className="sky-ahead" d={way.path(0, 1)} />);

const colourOf = ({ tokens }: Flight): string => eraClass(paintOf(tokens[0]));
const displayIf = (isShown: boolean): string => (isShown ? 'inline' : 'none');

/** Nobody sees a smaller move, in design units. */
const leastMove = 0.3;
/** A tail ends at the edge of a small mark, because it would shine through. */
const smallRadius = 10;
const joints = 8;

const tailEnd = (flight: Flight, now: number): number =>
  Math.max(0, shareOf(flight, now) - (flight.size !== 'small' ? 0 : smallRadius / flight.way.length));

/** A browser repaints the whole box of a path that changes. So a tail has a long part that seldom grows, and a short tip. */
const jointOf = (flight: Flight, now: number): number => Math.floor(tailEnd(flight, now) * joints) / joints;
const laidOf = (flight: Flight, now: number): string => flight.way.path(0, jointOf(flight, now));
const tipOf = (flight: Flight, now: number): string => flight.way.path(jointOf(flight, now), tailEnd(flight, now));

/** Makes a flight the datum of the element that React draws for it. */
const boundTo =
  (flight: Flight) =>
  (element: SVGElement | null): void =>
    void select(element).datum(flight);

/**
 * Returns a function that moves everything that `Messages` and `Tails` have drawn to its place at an instant. Messages sink behind their card
 * only while time moves: if it stands still, half a message would be hidden.
 */
export function attachFlights(group: SVGGElement, tailGroup: SVGGElement): (now: number, isMoving: boolean) => void {
  const tails = select(tailGroup).selectAll<SVGGElement, Flight>('.sky-tail');
  const messages = select(group).selectAll<SVGGElement, Flight>('.sky-messages > g, .sky-heartbeat');
  const [laid, tips] = [tails.select('.sky-laid'), tails.select('.sky-tip')];
  const [marks, pills] = [messages.select('.sky-marks'), messages.select('.sky-pill')];
  const flights = [...tails.data(), ...messages.data()];
  let [moved, wasMoving] = [Number.NaN, false];
  return (now, isMoving) => {
    // While the reader reads, messages crawl. Each move makes the browser paint the sky again.
    if (isMoving && wasMoving && moveLessThan(leastMove, flights, moved, now)) return;
    laid
      .filter((flight) => Number.isNaN(moved) || jointOf(flight, now) !== jointOf(flight, moved))
      .attr('d', (flight) => laidOf(flight, now));
    [moved, wasMoving] = [now, isMoving];
    const visibility = ({ sunkAt, at }: Flight): string | null =>
      now < sunkAt && (isMoving || now <= at) ? null : 'hidden';
    tails.attr('visibility', (flight) => (now > flight.at ? 'hidden' : visibility(flight)));
    tips.attr('d', (flight) => tipOf(flight, now));
    messages.attr('visibility', visibility).attr('transform', (flight) => translateTo(placeOf(flight, now)));
    marks.attr('display', (flight) => displayIf(!hasName(flight, now)));
    pills.attr('display', (flight) => displayIf(hasName(flight, now)));
  };
}
