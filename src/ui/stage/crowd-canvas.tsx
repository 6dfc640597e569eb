import { type JSX, useRef } from 'react';
import type { AnyWorld } from '../../engine/runs/any-trace';
import type { Measures } from '../layout/measures';
import { type CrowdLook, type CrowdMark, crowdMark } from './crowd';
import { type Flight, hasName, moveLessThan, placeOf } from './flights';
import { cornerRadius, eraClass, fontOf, inscriptionOf, isRound, lookClass, markWidth } from './mark';
import { useFlight } from './use-flight';

interface CrowdCanvasProps {
  readonly world: AnyWorld;
  readonly flights: readonly Flight[];
  readonly look: CrowdLook;
  readonly measures: Measures;
}

/** Paints small messages. An election among 25 servers has a thousand in flight, too many for SVG elements. */
export function CrowdCanvas({ world, flights, look, measures }: CrowdCanvasProps): JSX.Element {
  const canvas = useRef<HTMLCanvasElement>(null);
  useFlight(world, () => canvas.current && attachCrowd(canvas.current, flights, look, measures));
  return <canvas ref={canvas} className="story-stage sky-crowd" />;
}

interface Sprite {
  readonly image: HTMLCanvasElement;
  /** Its size in design units. */
  readonly width: number;
  readonly height: number;
}
const sprites = new Map<string, Sprite>();
/** Pixels in a unit. The browser computes a layout before it tells the width of the canvas. */
const scales = new WeakMap<Measures, number>();

/** Returns a function that paints the flights at an instant. */
function attachCrowd(
  canvas: HTMLCanvasElement,
  flights: readonly Flight[],
  look: CrowdLook,
  measures: Measures,
): (now: number) => void {
  const { width, card } = measures;
  const scale = scales.get(measures) ?? ((canvas.clientWidth || width) * window.devicePixelRatio) / width;
  scales.set(measures, scale);
  // The canvas ends behind the cards.
  const size = { width: Math.round(width * scale), height: Math.round((card.top + 20) * scale) };
  // Setting a size clears the canvas, even if the size is the same. Most runs never need a context, and the first takes long.
  if (flights.length === 0 || canvas.width !== size.width || canvas.height !== size.height) Object.assign(canvas, size);
  let painted = Number.NaN;
  let theme: string | undefined;
  let signs: readonly (Sprite & { readonly flight: Flight; readonly isLabel: boolean })[] = [];
  return (now) => {
    const context = flights.length === 0 ? null : canvas.getContext('2d');
    const { theme: present = '' } = document.documentElement.dataset;
    // Marks stand on whole pixels, and in a large crowd they need several frames for one.
    if (context === null || (present === theme && moveLessThan(1 / scale, flights, painted, now))) return;
    painted = now;
    context.clearRect(0, 0, canvas.width, canvas.height);
    // The labels come last, so that nothing lies on them.
    if (present !== theme)
      signs = [false, true].flatMap((isLabel) =>
        flights.flatMap((flight) => {
          const [token] = flight.tokens;
          if (token === undefined || (isLabel && flight.named === null)) return [];
          return { flight, isLabel, ...spriteOf(crowdMark(token, look, isLabel), canvas, scale, present) };
        }),
      );
    theme = present;
    for (const sign of signs) {
      const { flight, image, isLabel } = sign;
      if (isLabel !== hasName(flight, now)) continue;
      const { x, y } = placeOf(flight, now);
      context.drawImage(image, Math.round((x - sign.width / 2) * scale), Math.round((y - sign.height / 2) * scale));
    }
  };
}

/** Around a sprite, in design units. */
const border = 2;

/** Drawing a bitmap is faster than drawing a shape, and a frame does it a thousand times. */
function spriteOf(mark: CrowdMark, canvas: HTMLCanvasElement, scale: number, theme: string): Sprite {
  const { form, label, era, final } = mark;
  const key = `${form} ${label} ${era} ${final} ${mark.height} ${mark.opacity} ${scale} ${theme}`;
  const known = sprites.get(key);
  if (known !== undefined) return known;
  const width = markWidth(mark, mark.height) + 2 * border;
  const height = mark.height + 2 * border;
  const sprite = document.createElement('canvas');
  sprite.width = Math.ceil(width * scale);
  sprite.height = Math.ceil(height * scale);
  const context = sprite.getContext('2d');
  if (context !== null) {
    context.scale(scale, scale);
    context.translate(width / 2, height / 2);
    draw(context, mark, coloursOf(canvas, `${lookClass(mark)} ${eraClass(era)}`, theme));
  }
  const made = { image: sprite, width, height };
  sprites.set(key, made);
  return made;
}

function draw(context: CanvasRenderingContext2D, token: CrowdMark, { plate, edge, text, paper, font }: Colours): void {
  const { height, opacity } = token;
  const { sign, signX, bold, light, textX } = inscriptionOf(token, height);
  const width = markWidth(token, height);
  context.beginPath();
  if (isRound(token)) context.arc(0, 0, height / 2, 0, 2 * Math.PI);
  else context.roundRect(-width / 2, -height / 2, width, height, cornerRadius(token, height));
  context.fillStyle = paper;
  context.fill();
  context.globalAlpha = opacity;
  context.fillStyle = plate;
  context.strokeStyle = edge;
  context.lineWidth = 1.2;
  context.fill();
  context.stroke();
  // A faint tick on a faint plate would leave a grey dot.
  context.globalAlpha = 1;
  context.fillStyle = text;
  context.textBaseline = 'middle';
  const fontWith = (weight: number): string => `${weight} ${fontOf(token, height)}px ${font}`;
  context.font = fontWith(400);
  const lightWidth = context.measureText(light).width;
  context.font = fontWith(650);
  const boldWidth = context.measureText(bold).width;
  const left = textX - (boldWidth + lightWidth) / 2;
  context.fillText(bold, left, height * 0.04);
  context.font = fontWith(400);
  context.fillText(light, left + boldWidth, height * 0.04);
  if (sign === null) return;
  context.translate(signX, 0);
  context.scale(height / 26, height / 26);
  context.strokeStyle = text;
  context.lineWidth = 2.4;
  context.stroke(new Path2D(sign));
}

interface Colours {
  readonly plate: string;
  readonly edge: string;
  readonly text: string;
  readonly paper: string;
  readonly font: string;
}

const palettes = new Map<string, Colours>();

/** The classes of a mark define its colours. So this asks an element that has them, which is slow. */
function coloursOf(canvas: HTMLCanvasElement, classes: string, theme: string): Colours {
  const key = `${classes} ${theme}`;
  const known = palettes.get(key);
  if (known !== undefined) return known;
  const sample = document.createElement('span');
  sample.className = classes;
  canvas.after(sample);
  const style = getComputedStyle(sample);
  const read = (name: string): string => style.getPropertyValue(name);
  const colours = {
    ...{ plate: read('--plate'), edge: read('--edge'), text: read('--text') },
    ...{ paper: read('--paper'), font: style.fontFamily },
  };
  sample.remove();
  palettes.set(key, colours);
  return colours;
}
