import { type JSX, memo } from 'react';
import { displayIf } from './attach-flights';
import { boundTo } from './bound-to';
import { type CrowdLook, crowdMark } from './crowd';
import { paintOf } from './era-colour';
import { beatRadius, type Flight, type Flights, hasName, placeOf, withTails } from './flights';
import { eraClass, Mark } from './mark';
import { Marks, Pill } from './pill';
import { laidOf, tipOf } from './tail-path';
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
            <g ref={boundTo(flight)} className="sky-marks" display={displayIf(!hasName(flight, now))}>
              <Marks tokens={flight.tokens} height={size} />
            </g>
          )}
          {(isStill ? hasName(flight, now) : flight.named !== null) && (
            <g ref={boundTo(flight)} className="sky-pill" display={displayIf(hasName(flight, now))}>
              <Pill tokens={flight.tokens} height={size} />
            </g>
          )}
        </g>
      ))}
    </g>
  </>
);

interface SmallMessagesProps extends Pick<MessagesProps, 'now' | 'isStill'> {
  readonly flights: readonly Flight[];
  readonly look: CrowdLook;
}

/** Small messages, such as the votes that change nothing. Their labels come last, so that no other message covers them. */
export const SmallMessages = ({ flights, look, now, isStill = false }: SmallMessagesProps): JSX.Element => (
  <g className="sky-crowd">
    {[false, true].map((isLabel) =>
      flights.map((flight) => {
        const [token] = flight.tokens;
        const isShown = hasName(flight, now) === isLabel;
        const canChange = !isStill && flight.named !== null;
        if (token === undefined || !(isShown || canChange)) return null;
        return (
          <g
            key={flight.id}
            ref={boundTo(flight)}
            className={isLabel ? 'sky-pill' : 'sky-marks'}
            transform={translateTo(placeOf(flight, now))}
            display={displayIf(isShown)}
          >
            <Mark {...crowdMark(token, look, isLabel)} />
          </g>
        );
      }),
    )}
  </g>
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
