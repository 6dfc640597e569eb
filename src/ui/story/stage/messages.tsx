import { select } from 'd3-selection';
import { type JSX, memo } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { Token } from '../../../engine/kernel/story';
import { type Flight, placeOf, widthOf, within } from './flights';
import { eraClass, Mark } from './mark';
import type { Row } from './row';
import { pathAlong, translateTo } from './ways';

export interface MessagesProps {
  readonly flights: readonly Flight[];
  readonly row: Row;
  /** How much higher than the others each card stands. */
  readonly heights: readonly number[];
  readonly size: number;
  readonly now: number;
}

/** The messages with text. React draws them once for each step, and D3 moves them with every frame. */
export const Messages = ({ flights, row, heights, size, now }: MessagesProps): JSX.Element => (
  <>
    <g className="sky-ways">
      {flights.map((flight) => {
        const { id, way, to, tokens } = flight;
        const { x } = way.at(1);
        const arrow = `M${x.toFixed(1)} ${row.top - (heights[to] ?? 0)}l-7 -10h14z`;
        return (
          <g key={id} ref={boundTo(flight)} className={eraClass(tokens[0]?.era ?? 'none')}>
            <path className="sky-tail" d={tailOf(flight, now)} />
            {piecesOf(flight).map((piece) => (
              <path key={piece.from} className="sky-ahead" d={aheadOf(piece, now)} />
            ))}
            <path className="sky-arrow" d={arrow} />
          </g>
        );
      })}
    </g>
    <g className="sky-messages">
      {flights.map((flight) => (
        <g key={flight.id} ref={boundTo(flight)} transform={translateTo(placeOf(flight, now))} data-type={flight.type}>
          {!flight.isFaint && <Marks tokens={flight.tokens} height={size} caption={flight.caption} />}
        </g>
      ))}
    </g>
  </>
);

interface MarksProps extends Pick<Flight, 'tokens' | 'caption'> {
  readonly height: number;
}

/** A message can carry more than one mark: a promise also reports what its sender accepted. */
const Marks = memo(function Marks({ tokens, height, caption }: MarksProps): JSX.Element {
  const half = widthOf(tokens, height) / 2;
  // The sheets behind a snapshot reach up and to the right.
  const behind = tokens[0]?.form === 'snapshot' ? 9 : 0;
  let x = -half;
  return (
    <>
      {caption !== null && (
        <Caption
          of={tokens[0]?.caption}
          x={caption.side * (half + 5 + behind)}
          top={-height * 0.7 - behind}
          height={height}
        />
      )}
      {tokens.map((token) => {
        const width = widthOf([token], height);
        x += width;
        return (
          <g key={x} transform={`translate(${(x - width / 2).toFixed(1)} 0)`}>
            <Mark {...markOf(token)} height={height} />
          </g>
        );
      })}
    </>
  );
});

interface CaptionProps {
  readonly of: Token['caption'];
  /** Zero: above the marks. */
  readonly x: number;
  /** The baseline above the marks. */
  readonly top: number;
  /** The height of the marks. */
  readonly height: number;
}

/** "drop 1.3", and next to it TRUNC. */
function Caption({ of, x, top, height }: CaptionProps): JSX.Element | null {
  const words = useWords();
  if (of === undefined) return null;
  const size = height * 0.72;
  return (
    <text
      className="sky-caption"
      {...{ x, y: x === 0 ? top : -size * 0.3, fontSize: size }}
      textAnchor={x < 0 ? 'end' : x > 0 ? 'start' : 'middle'}
    >
      {words(of.says.id, of.says.values)} <tspan fontSize={size * 0.85}>{of.name}</tspan>
    </text>
  );
}

export const markOf = ({ form, label, era, final }: Token): Pick<Token, 'form' | 'label' | 'era' | 'final'> => ({
  ...{ form, label, era, final },
});

const tailLength = 70;
/** Nobody sees a smaller move, in design units. */
const leastMove = 0.3;

const shareOf = ({ sentAt, at: end }: Flight, now: number): number => Math.min((now - sentAt) / (end - sentAt || 1), 1);

/** The end of the way that a message has flown. */
function tailOf(flight: Flight, now: number): string {
  const share = shareOf(flight, now);
  return share === 1 ? '' : pathAlong(flight.way, Math.max(0, share - tailLength / flight.way.length), share);
}

/** A part of the dotted way. Its shares count from the receiver, so that the dots stand still. */
interface Piece {
  readonly flight: Flight;
  readonly from: number;
  readonly to: number;
}

/** Eight dots. A browser computes all dots of a path whenever it paints one of them, so a long path is slow. */
const pieceLength = 60;

function piecesOf(flight: Flight): Piece[] {
  const share = pieceLength / flight.way.length;
  return Array.from({ length: Math.ceil(1 / share) }, (_, i) => ({ flight, from: i * share, to: (i + 1) * share }));
}

/** Where the dots of a piece end: at the message, if it is there. */
const endOf = ({ flight, from, to }: Piece, now: number): number => within([from, to], 1 - shareOf(flight, now));

function aheadOf(piece: Piece, now: number): string {
  const { way } = piece.flight;
  return pathAlong({ ...way, at: (share) => way.at(1 - share) }, piece.from, endOf(piece, now));
}

/** Makes a flight the datum of the element that React draws for it. */
const boundTo =
  (flight: Flight) =>
  (element: SVGGElement | null): void =>
    void select(element).datum(flight);

/**
 * Returns a function that moves everything that `Messages` has drawn to its place at an instant. Messages sink behind their card
 * only while time moves: if it stands still, half a message would be hidden.
 */
export function attachFlights(group: SVGGElement): (now: number, isMoving: boolean) => void {
  const ways = select(group).selectAll<SVGGElement, Flight>('.sky-ways > g');
  const messages = select(group).selectAll<SVGGElement, Flight>('.sky-messages > g');
  const tails = ways.select('.sky-tail');
  const aheads = ways.selectAll('.sky-ahead').data(piecesOf);
  const captionsAbove = messages.filter(({ caption }) => caption?.side === 0).select('.sky-caption');
  const fastest = Math.max(...messages.data().map(({ way, at, sentAt }) => way.length / (at - sentAt)));
  let [moved, wasMoving] = [Number.NaN, false];
  return (now, isMoving) => {
    // While the reader reads, messages crawl. Each move makes the browser paint the sky again.
    if (isMoving && wasMoving && Math.abs(now - moved) * fastest < leastMove) return;
    aheads.filter((piece) => endOf(piece, now) !== endOf(piece, moved)).attr('d', (piece) => aheadOf(piece, now));
    [moved, wasMoving] = [now, isMoving];
    const visibility = ({ sunkAt, at }: Flight): string =>
      now < sunkAt && (isMoving || now <= at) ? 'visible' : 'hidden';
    ways.attr('visibility', visibility);
    tails.attr('d', (flight) => tailOf(flight, now));
    messages.attr('visibility', visibility).attr('transform', (flight) => translateTo(placeOf(flight, now)));
    captionsAbove.attr('x', (flight) => captionShift(flight, now).toFixed(1));
  };
}

/** How far a caption above its marks must move, to stay on the page. */
function captionShift(flight: Flight, now: number): number {
  const { x } = placeOf(flight, now);
  return flight.caption === null ? 0 : within(flight.caption.between, x) - x;
}
