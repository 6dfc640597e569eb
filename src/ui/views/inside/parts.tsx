import { createContext, type JSX, type ReactNode, use } from 'react';
import { cutTo, textWidth } from '../../../engine/text/text-width';
import { wrap } from '../../../engine/text/wrap';
import { type Canvas, canvases } from '../../panels/sheet';
import { colours, type Look, looks } from './colours';

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Rect extends Point {
  readonly width: number;
  readonly height: number;
}

const FontContext = createContext<number>(canvases.wide.font);

/** Room for the outlines of parts that touch the edge. */
const edge = 2;

interface SheetFrameProps {
  readonly canvas: Canvas;
  readonly heading: string;
  /** The classes that the sheet shows. A narrow one has no room for them. */
  readonly source: string;
  /** The picture in sentences, for a screen reader. */
  readonly description: string;
  readonly children?: ReactNode;
}

/** The `<svg>` of a sheet, with its heading. */
export function SheetFrame({ canvas, heading, source, description, children }: SheetFrameProps): JSX.Element {
  const { width, height, isNarrow } = canvas;
  const { font } = isNarrow ? canvases.narrow : canvases.wide;
  const size = font + 1;
  const hasSource = !isNarrow && textWidth(heading, size, true) + textWidth(source, font) + 24 < width;
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no fieldset, and an image would hide the buttons in it
    <svg viewBox={`0 0 ${width + 2 * edge} ${height + 2 * edge}`} role="group" aria-label={`${heading} ${description}`}>
      <FontContext value={font}>
        <g transform={`translate(${edge} ${edge})`} textRendering="geometricPrecision">
          <Lines x={0} y={11} text={heading} room={width} most={isNarrow ? 2 : 1} size={size} isBold />
          {hasSource && <Label x={width} y={11} text={source} anchor="end" colour={colours.dim} />}
          {children}
        </g>
      </FontContext>
    </svg>
  );
}

interface LabelProps extends Point {
  readonly text: string;
  /** A wider text shrinks a little, and then loses its end. */
  readonly room?: number | undefined;
  readonly size?: number | undefined;
  readonly anchor?: 'start' | 'middle' | 'end' | undefined;
  readonly colour?: string | undefined;
  readonly isBold?: boolean | undefined;
  readonly isStruck?: boolean | undefined;
}

const mostShrinking = 0.85;

/** One line of text. `y` is its middle. */
export function Label({ x, y, text, room, size, anchor, colour, isBold, isStruck }: LabelProps): JSX.Element {
  const wanted = size ?? use(FontContext);
  const share = room === undefined || text === '' ? 1 : Math.min(1, room / textWidth(text, wanted, isBold));
  const font = Math.floor(10 * wanted * Math.max(mostShrinking, share)) / 10;
  return (
    <text
      x={x}
      y={y + Math.round(0.33 * font)}
      fontSize={font}
      fontWeight={isBold ? 700 : 400}
      textAnchor={anchor}
      textDecoration={isStruck ? 'line-through' : undefined}
      fill={colour ?? colours.ink}
    >
      {room !== undefined && share < mostShrinking ? cutTo(text, room, font, isBold) : text}
    </text>
  );
}

/** A text in at most `most` lines. `y` is the middle of the first. */
export function Lines({ most, ...label }: LabelProps & { readonly room: number; readonly most: number }): JSX.Element {
  const size = label.size ?? use(FontContext);
  const font = size * (textWidth('x', 1, label.isBold) / textWidth('x', 1));
  const lines = wrap(label.text, { room: label.room, font, most });
  const placed = lines.map((text, i) => ({ text, y: label.y + i * Math.round(1.25 * size) }));
  return (
    <>
      {placed.map((line) => (
        <Label key={line.y} {...label} {...line} />
      ))}
    </>
  );
}

interface PanelProps extends Rect {
  readonly look?: Look | undefined;
  readonly radius?: number | undefined;
}

export function Panel({ x, y, width, height, look = looks.paper, radius = 8 }: PanelProps): JSX.Element {
  return (
    <rect
      x={x}
      y={y}
      width={width}
      height={height}
      rx={radius}
      fill={look.fill}
      stroke={look.stroke}
      strokeWidth={look.stroke && 1.5}
      strokeDasharray={look.isDashed ? '4 3' : undefined}
    />
  );
}

/** Marks the last change. */
export const Ring = ({ x, y, width, height, radius = 8 }: Omit<PanelProps, 'look'>): JSX.Element => (
  <rect x={x} y={y} width={width} height={height} rx={radius} fill="none" stroke={colours.ink} strokeWidth={2.5} />
);

interface ChipProps extends Pick<LabelProps, 'x' | 'y' | 'text' | 'size' | 'isBold' | 'isStruck'> {
  readonly width?: number | undefined;
  readonly height?: number | undefined;
  readonly look?: Look | undefined;
  readonly isRound?: boolean | undefined;
}

export const chipWidth = (text: string, size: number): number => Math.ceil(textWidth(text, size, true) + size);

/** A text in a small box, whose top left corner is at `x` and `y`. */
export function Chip(props: ChipProps): JSX.Element {
  const size = props.size ?? use(FontContext);
  const { x, y, text, width = chipWidth(text, size), height = size + 8, isBold = true } = props;
  const look: Look = props.look ?? looks.outline;
  return (
    <>
      <Panel x={x} y={y} width={width} height={height} look={look} radius={props.isRound ? height / 2 : 5} />
      <Label
        x={x + width / 2}
        y={y + height / 2}
        text={text}
        room={width - 4}
        size={size}
        anchor="middle"
        colour={look.text}
        isBold={isBold}
        isStruck={props.isStruck}
      />
    </>
  );
}

/** "+3", for what `fold` has hidden. */
export const More = ({ count, ...label }: Omit<LabelProps, 'text'> & { readonly count: number }): JSX.Element | null =>
  count > 0 ? <Label colour={colours.dim} isBold {...label} text={`+${count}`} /> : null;

interface ArrowProps {
  readonly points: readonly (readonly [x: number, y: number])[];
  readonly colour?: string | undefined;
  readonly isBold?: boolean | undefined;
  readonly isDashed?: boolean | undefined;
  readonly hasHead?: boolean | undefined;
}

/** A line through the points, with its head at the last. An exported file keeps no markers, so the head is a path. */
export function Arrow({ points, colour = colours.dim, isBold, isDashed, hasHead = true }: ArrowProps): JSX.Element {
  const [[fromX, fromY] = [0, 0], [x, y] = [0, 0]] = points.slice(-2);
  const angle = Math.atan2(y - fromY, x - fromX);
  const end = hasHead ? [x - 6 * Math.cos(angle), y - 6 * Math.sin(angle)] : [x, y];
  return (
    <>
      <path
        d={`M${[...points.slice(0, -1), end].join('L')}`}
        fill="none"
        stroke={colour}
        strokeWidth={isBold ? 2.2 : 1.5}
        strokeDasharray={isDashed ? '4 3' : undefined}
        strokeLinejoin="round"
      />
      {hasHead && (
        <path d="M0 0L-8 -4V4Z" fill={colour} transform={`translate(${x} ${y}) rotate(${(180 * angle) / Math.PI})`} />
      )}
    </>
  );
}

/** Moves its children to a point. They glide there if it keeps its key and its parent. Safari animates only the style. */
export const Glide = ({ x, y, children }: Point & { readonly children: ReactNode }): JSX.Element => (
  <g className="inside-glide" transform={`translate(${x} ${y})`} style={{ transform: `translate(${x}px, ${y}px)` }}>
    {children}
  </g>
);
