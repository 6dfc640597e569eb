import { type JSX, useRef } from 'react';
import type { AnyWorld } from '../../engine/runs/any-trace';
import type { Measures } from '../layout/measures';
import { dotClass, dotPath } from './crowd';
import { type Flight, moveLessThan, placeOf } from './flights';
import { useFlight } from './use-flight';

interface CrowdCanvasProps {
  readonly world: AnyWorld;
  readonly flights: readonly Flight[];
  /** The height of a label. */
  readonly size: number;
  readonly measures: Measures;
}

/** Paints dots. An election among 25 servers has a thousand in flight, too many for SVG elements. */
export function CrowdCanvas({ world, flights, size, measures }: CrowdCanvasProps): JSX.Element {
  const canvas = useRef<HTMLCanvasElement>(null);
  useFlight(world, () => canvas.current && attachCrowd(canvas.current, flights, size, measures));
  return <canvas ref={canvas} className="story-stage sky-crowd" />;
}

const sprites = new Map<string, HTMLCanvasElement>();
/** Pixels in a unit. The browser computes a layout before it tells the width of the canvas. */
const scales = new WeakMap<Measures, number>();

/** Returns a function that paints the flights at an instant. */
function attachCrowd(
  canvas: HTMLCanvasElement,
  flights: readonly Flight[],
  size: number,
  measures: Measures,
): (now: number) => void {
  const { width, card } = measures;
  const scale = scales.get(measures) ?? ((canvas.clientWidth || width) * window.devicePixelRatio) / width;
  scales.set(measures, scale);
  // The canvas ends behind the cards.
  const pixels = { width: Math.round(width * scale), height: Math.round((card.top + 20) * scale) };
  // Setting a size clears the canvas, even if the size is the same. Most runs never need a context, and the first takes long.
  if (flights.length === 0 || canvas.width !== pixels.width || canvas.height !== pixels.height)
    Object.assign(canvas, pixels);
  let painted = Number.NaN;
  let theme: string | undefined;
  let dots: readonly { readonly flight: Flight; readonly image: HTMLCanvasElement }[] = [];
  return (now) => {
    const context = flights.length === 0 ? null : canvas.getContext('2d');
    const { theme: present = '' } = document.documentElement.dataset;
    // Dots stand on whole pixels, and in a large crowd they need several frames for one.
    if (context === null || (present === theme && moveLessThan(1 / scale, flights, painted, now))) return;
    painted = now;
    context.clearRect(0, 0, canvas.width, canvas.height);
    if (present !== theme)
      dots = flights.map((flight) => ({ flight, image: spriteOf(flight, size, canvas, scale, present) }));
    theme = present;
    for (const { flight, image } of dots) {
      const { x, y } = placeOf(flight, now);
      context.drawImage(image, Math.round(x * scale - image.width / 2), Math.round(y * scale - image.height / 2));
    }
  };
}

/** Drawing a bitmap is faster than drawing a shape, and a frame does it a thousand times. */
function spriteOf(
  { tokens: [token] }: Flight,
  size: number,
  canvas: HTMLCanvasElement,
  scale: number,
  theme: string,
): HTMLCanvasElement {
  const className = dotClass(token);
  const key = `${className} ${size} ${scale} ${theme}`;
  const known = sprites.get(key);
  if (known !== undefined) return known;
  const side = Math.ceil(0.6 * size * scale);
  const sprite = Object.assign(document.createElement('canvas'), { width: side, height: side });
  sprites.set(key, sprite);
  const context = sprite.getContext('2d');
  if (context === null) return sprite;
  // The classes of a dot define its colours. So this asks an element that has them, which is slow.
  const sample = Object.assign(document.createElement('span'), { className });
  canvas.after(sample);
  const { fill, stroke, strokeWidth } = getComputedStyle(sample);
  sample.remove();
  Object.assign(context, { fillStyle: fill, strokeStyle: stroke, lineWidth: Number.parseFloat(strokeWidth) });
  context.setTransform(scale, 0, 0, scale, side / 2, side / 2);
  const shape = new Path2D(dotPath(token, size));
  context.fill(shape);
  context.stroke(shape);
  return sprite;
}
