import type { ReactElement } from 'react';
import type { Box } from '../../../ui/layout/box';
import type { Easel } from './easel';
import { inkBox } from './ink-box';
import { type PrintLook, painter, svgFile, viewBoxOf } from './printed';
import type { SvgNode } from './svg-node';

interface FigureLook extends Omit<PrintLook, 'theme'> {
  readonly title: string;
}

export interface FigureTools {
  readonly easel: Easel;
  /** Paints an SVG file, at any scale. */
  pixels(svg: string): Promise<Pick<ImageData, 'data' | 'width' | 'height'>>;
}

const margin = 16;
/** How far a text may reach out of its drawing. */
const overhang = 64;

/** Drawings below each other, as an SVG file: on white, and each cropped to its ink. */
export async function figureFile(
  drawings: readonly ReactElement[],
  { title, t, font }: FigureLook,
  { easel, pixels }: FigureTools,
): Promise<string> {
  const parts: SvgNode[] = [{ name: 'title', attributes: {}, children: [title] }];
  let [width, height] = [2 * margin, margin];
  for (const drawing of drawings.map(painter({ theme: 'white', t }, easel))) {
    const ink = await inkOf(drawing, pixels);
    if (ink === null) continue;
    parts.push(moved(drawing, margin - ink.left, height - ink.top));
    width = Math.max(width, ink.width + 2 * margin);
    height += ink.height + margin;
  }
  return svgFile(onWhite(parts, width, height), font);
}

/** Paints without the font of the page. The substitute is wider, so a program that ignores the font cuts no text. */
async function inkOf(drawing: SvgNode, pixels: FigureTools['pixels']): Promise<Box | null> {
  const box = viewBoxOf(drawing);
  if (box.height === 0) return null;
  const [left, top] = [box.left - overhang, box.top - overhang];
  // Even sides fill whole pixels at half the size. A translucent edge would count as ink.
  const padded = (side: number): number => 2 * Math.ceil(side / 2 + overhang);
  const [width, height] = [padded(box.width), padded(box.height)];
  const image = await pixels(svgFile(onWhite([moved(drawing, -left, -top)], width, height)));
  const ink = inkBox(image);
  // Against fingerprinting, some browsers read every canvas as white.
  if (ink === null) return box;
  const units = (length: number): number => Math.round((length * height) / image.height);
  return {
    left: left + units(ink.left),
    top: top + units(ink.top),
    width: units(ink.width),
    height: units(ink.height),
  };
}

/** A group, because a nested `svg` would cut off what overhangs. */
function moved({ attributes, children }: SvgNode, x: number, y: number): SvgNode {
  const looks = Object.entries(attributes).filter(([name]) => !['viewBox', 'width', 'height'].includes(name));
  return { name: 'g', attributes: { ...Object.fromEntries(looks), transform: `translate(${x} ${y})` }, children };
}

function onWhite(parts: readonly SvgNode[], width: number, height: number): SvgNode {
  const ground = {
    name: 'rect',
    attributes: { width: `${width}`, height: `${height}`, fill: '#ffffff' },
    children: [],
  };
  return { name: 'svg', attributes: { viewBox: `0 0 ${width} ${height}` }, children: [ground, ...parts] };
}
