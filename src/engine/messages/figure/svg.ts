import { narrowSans } from '../../text/fonts';
import { escaped } from '../../text/markup';
import { textWidth } from '../../text/text-width';
import type { Outline, Paint, Shape, TextShape } from '../diagram/shapes';
import type { Strip } from './key';

/** All colours of text stay dark on a black-and-white printer. */
export const paperColours: Readonly<Record<Paint, string>> = {
  background: '#ffffff',
  ink: '#1a2130',
  dim: '#4a5260',
  line: '#a3a8b0',
  shade: '#e6e6e6',
  bad: '#b0260c',
  highlight: '#ffe9a8',
  vote: '#6e4e08',
  voteSoft: '#faecc4',
  era1: '#1f4e9e',
  era1Soft: '#cedefa',
  era2: '#006651',
  era2Soft: '#c8e7d9',
  era3: '#77275c',
  era3Soft: '#e3c7da',
  era4: '#6535b8',
  era4Soft: '#d5c6f9',
  era5: '#2c3813',
  era5Soft: '#cfdbaf',
};

type Attributes = Readonly<Record<string, string | number | undefined>>;

/** `content` is markup. */
export function element(name: string, attributes: Attributes, content?: string): string {
  const pairs = Object.entries(attributes).map(([key, value]) =>
    value === undefined ? '' : ` ${key}="${typeof value === 'number' ? Math.round(value * 10) / 10 : escaped(value)}"`,
  );
  return `<${name}${pairs.join('')}${content === undefined ? '/>' : `>${content}</${name}>`}`;
}

interface Canvas {
  readonly width: number;
  readonly height: number;
  readonly title: string;
  /** The text alternative. */
  readonly lines: readonly string[];
  readonly scale?: number;
}

/** A picture on white. It has no ids and needs no style sheet, so any number of them can stand in a page. */
export function svgElement({ width, height, title, lines, scale = 1 }: Canvas, content: string): string {
  const attributes = {
    xmlns: 'http://www.w3.org/2000/svg',
    width: width * scale,
    height: height * scale,
    viewBox: `0 0 ${width} ${height}`,
    role: 'img',
    'font-family': narrowSans,
    'text-rendering': 'geometricPrecision',
  };
  const ground = element('rect', { width, height, fill: paperColours.background });
  const description = element('desc', {}, escaped(lines.join('\n')));
  return element('svg', attributes, `${element('title', {}, escaped(title))}${ground}${content}\n${description}`);
}

export const moved = (x: number, y: number, content: string): string =>
  element('g', { transform: `translate(${x} ${y})` }, content);

export const writeStrip = ({ groups }: Strip, top: number): string =>
  groups.map(({ x, y, shapes }) => moved(x, top + y, writeShapes(shapes))).join('');

export const writeShapes = (shapes: readonly Shape[]): string => shapes.map(writeShape).join('');

export function writeShape(shape: Shape): string {
  if (shape.type === 'text') return writeText(shape);
  if (shape.type === 'path') return element('path', { d: shape.d, ...outlineOf(shape) });
  const { x, y, width, height, radius } = shape;
  return element('rect', { x, y, width, height, rx: radius, ...outlineOf(shape) });
}

function writeText({ x, y, text, size, fill, anchor, isBold }: TextShape): string {
  const attributes = {
    x,
    y,
    fill: paperColours[fill],
    'font-size': size,
    'font-weight': isBold ? 600 : undefined,
    'text-anchor': anchor,
    // A reader without our font gets a wider one, which would overflow the boxes.
    textLength: textWidth(text.trim().replace(/ +/g, ' '), size, isBold),
    lengthAdjust: 'spacingAndGlyphs',
  };
  return element('text', attributes, escaped(text));
}

const outlineOf = ({ fill, stroke, strokeWidth, dash }: Outline): Attributes => ({
  fill: fill ? paperColours[fill] : 'none',
  stroke: stroke && paperColours[stroke],
  'stroke-width': strokeWidth,
  'stroke-dasharray': dash,
});
