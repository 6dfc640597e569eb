import { type JSX, memo } from 'react';
import { boundTo } from './bound-to';
import { dotClass, dotPath } from './crowd';
import { paintOf } from './era-colour';
import { beatRadius, type Flight, type Flights, hasLabel, placeOf, withTails } from './flights';
import { eraClass } from './mark';
import { Marks, Pill } from './pill';
import type { Row } from './row';
import { laidOf, tipOf } from './tail-path';
import { translateTo, type Way } from './ways';

interface MessagesProps extends Pick<Flights, 'large' | 'heartbeats'> {
  readonly size: number;
  readonly now: number;
}

/** They lie below all messages. Otherwise a label on the same way would look struck out. */
export const Tails = ({ now, ...flights }: Omit<Flights, 'losses'> & { readonly now: number }): JSX.Element => (
  <g className="sky-ways">
    {withTails(flights).map((flight) => (
      <g
        key={flight.id}
        ref={boundTo(flight)}
        className={`${hasLabel(flight) ? 'sky-tail' : 'sky-tail is-thin'} ${colourOf(flight)}`}
      >
        {hasLabel(flight) && !flight.isOnWire && <Ahead way={flight.way} />}
        <path className="sky-laid" d={laidOf(flight, now)} />
        <path className="sky-tip" d={tipOf(flight, now)} />
      </g>
    ))}
  </g>
);

/** Heartbeats and the messages with a label. React draws them once for each step, and D3 moves them with every frame. */
export const Messages = ({ large, heartbeats, size, now }: MessagesProps): JSX.Element => (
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
          {flight.look === 'pill' ? (
            <Pill tokens={flight.tokens} height={size} />
          ) : (
            <Marks tokens={flight.tokens} height={size} />
          )}
        </g>
      ))}
    </g>
  </>
);

interface DotsProps extends Pick<MessagesProps, 'now' | 'size'> {
  readonly flights: readonly Flight[];
}

/** The messages without a label. A bare group moves each, because a browser computes the style of whatever moves again. */
export const Dots = ({ flights, size, now }: DotsProps): JSX.Element => (
  <g className="sky-crowd">
    {flights.map((flight) => (
      <g key={flight.id} ref={boundTo(flight)} transform={translateTo(placeOf(flight, now))} data-type={flight.type}>
        <path className={dotClass(flight.tokens[0])} d={dotPath(flight.tokens[0], size)} />
      </g>
    ))}
  </g>
);

/** With more processes, the ways of an election would fill the sky. */
const mostWithWays = 7;

/** The ways of the dots of an election, which have no tails. */
export function BallotWays({ crowd, row }: Pick<Flights, 'crowd'> & { readonly row: Row }): JSX.Element | null {
  if (row.boxes.length > mostWithWays) return null;
  const ways = new Set(crowd.filter(({ tokens, isOnWire }) => tokens[0]?.detail && !isOnWire).map(({ way }) => way));
  return ways.size === 0 ? null : <path className="sky-arc" d={[...ways].map((way) => way.path(0, 1)).join('')} />;
}

/** Without a wire, only this line shows where a message goes. */
const Ahead = memo(({ way }: { readonly way: Way }): JSX.Element => <path className="sky-ahead" d={way.path(0, 1)} />);

const colourOf = ({ tokens }: Flight): string => eraClass(paintOf(tokens[0]));
