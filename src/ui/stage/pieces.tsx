import type { JSX, ReactNode, SVGProps } from 'react';
import { textWidth } from '../../engine/text/text-width';
import { type CardMark, type Pose, voteKey } from './arrivals';
import { boundTo } from './bound-to';
import type { CardToken, Line } from './line-of-parts';
import { Mark } from './mark';
import { translateTo } from './ways';

export const At = ({ children, ...place }: { x: number; y: number; children: ReactNode }): JSX.Element => (
  <g transform={translateTo(place)}>{children}</g>
);

interface ArrivingProps extends Pose {
  /** The key by which `useArrivals` knows this mark. Null if it never moves. */
  readonly id: string | null;
  readonly children: ReactNode;
}

/** A mark at its place on a card. React sets the outer transform, and D3 the inner one. */
export const Arriving = ({ id, children, ...pose }: ArrivingProps): JSX.Element => (
  <At x={pose.x} y={pose.y}>
    {id === null ? (
      children
    ) : (
      <g ref={boundTo<CardMark>({ key: id, ...pose })} className="card-mark">
        {children}
      </g>
    )}
  </At>
);

export const crown = 'M2.5 12.5h11M2.5 10L2 4.5l3.3 2.7L8 3l2.7 4.2L14 4.5l-.5 5.5z';
export const padlock = 'M3.5 7.5h9v6h-9zM5.5 7.5v-2a2.5 2.5 0 0 1 5 0v2';
export const checkMark = 'M2.5 8.5l4 4l7 -9';
export const crossMark = 'M3.5 3.5l9 9M12.5 3.5l-9 9';
export const pauseBars = 'M5.5 4v8M10.5 4v8';
/** In a square of 24. */
export const scissors =
  'M8.6 15.4 17 3M15.4 15.4 7 3M10 18a3 3 0 1 1-6 0 3 3 0 0 1 6 0M20 18a3 3 0 1 1-6 0 3 3 0 0 1 6 0';

/** A sign is drawn in a square of 16. `x` and `y` are its centre. */
export const Sign = ({ d, x, y, size }: { d: string; x: number; y: number; size: number }): JSX.Element => (
  <At x={x - size / 2} y={y - size / 2}>
    <path className="card-sign" d={d} transform={`scale(${(size / 16).toFixed(2)})`} />
  </At>
);

interface PiecesProps {
  readonly line: Line;
  readonly x: number;
  /** The middle of the line. */
  readonly y: number;
}

const condensed = (fontSize: number, width: number): SVGProps<SVGTextElement> => ({
  fontSize,
  textLength: width.toFixed(1),
  lengthAdjust: 'spacingAndGlyphs',
});

const arrivalKey = ({ form, entryKey }: CardToken): string | null => (form === 'vote' ? voteKey : (entryKey ?? null));

/** Words and marks next to each other. */
export const Pieces = ({
  line: { pieces, font, mark, isBold, condensedBelow = 0 },
  x,
  y,
}: PiecesProps): JSX.Element => (
  <>
    {pieces.map((piece) =>
      piece.type === 'words' ? (
        <text
          key={`${piece.x} ${piece.text}`}
          className={
            piece.isOver ? 'card-words card-quiet' : isBold && !piece.isLight ? 'card-words card-title' : 'card-words'
          }
          textDecoration={piece.isOver ? 'line-through' : undefined}
          {...{ x: (x + piece.x).toFixed(1), y: (y + font * 0.34).toFixed(1), fontSize: Number(font.toFixed(1)) }}
          {...(font < condensedBelow &&
            condensed(condensedBelow, textWidth(piece.text, font, isBold && !piece.isLight)))}
        >
          {piece.text}
        </text>
      ) : (
        <Arriving
          key={`${piece.x} ${piece.token.label}`}
          id={arrivalKey(piece.token)}
          x={x + piece.x}
          y={y}
          height={mark}
        >
          <Mark {...piece.token} height={mark} />
        </Arriving>
      ),
    )}
  </>
);
