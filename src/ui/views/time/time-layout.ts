import { textWidth } from '../../../engine/text/text-width';
import { usualLanes } from '../../layout/heights-of';
import type { Kind, Measures } from '../../layout/measures';

/** Where the lanes are, in design units of the page. */
export interface TimeLayout {
  readonly top: number;
  readonly bottom: number;
  readonly width: number;
  /** The lanes begin and end here. */
  readonly left: number;
  readonly right: number;
  /** The names of the periods begin here at the earliest. A laptop has buttons before them. */
  readonly firstLabel: number;
  readonly firstLane: number;
  readonly pitch: number;
  /** The upper edge of each lane, if they are not evenly spaced. */
  readonly tops?: readonly number[];
  readonly bar: number;
  readonly names: readonly { readonly text: string; readonly x: number; readonly y: number }[];
  readonly type: { readonly name: number; readonly period: number; readonly duration: number; readonly mark: number };
}

/** A time line below a stage has room for buttons before its lanes. */
const leastLeft: Readonly<Record<Kind, number>> = { projector: 96, laptop: 128, phone: 55, compact: 85 };
const textSizes: Readonly<Record<Kind, readonly [number, number]>> = {
  ...{ projector: [24, 21], laptop: [20, 17], phone: [16, 14], compact: [18, 15] },
};
/** More names than this become numbers, if those differ. */
const mostNames = 9;
const smallestName = 13;

export function timeLayout({ kind, width, height, margin, time }: Measures, names: readonly string[]): TimeLayout {
  const [text, small] = textSizes[kind];
  const pitch = time.pitch * Math.min(1, usualLanes / names.length);
  const bar = (pitch * time.bar) / time.pitch;
  const firstLane = time.top + time.head;
  const nameSize = Math.max(smallestName, Math.min(text, pitch * 0.9));
  const numbers = names.map((name) => name.replace(/^\D+(?=\d+$)/, ''));
  const shown = names.length > mostNames && new Set(numbers).size === names.length ? numbers : names;
  const every = [1, 2, 5, 10].find((count) => count * pitch >= nameSize) ?? shown.length;
  const widest = Math.max(...shown.map((text) => textWidth(text, nameSize, true)));
  const left = Math.max(time.top === 0 ? 0 : leastLeft[kind], margin + widest + 12);
  return {
    ...{ top: time.top, bottom: height, width },
    left,
    firstLabel: kind === 'laptop' ? left : margin,
    right: width - margin,
    ...{ firstLane, pitch, bar },
    names: shown.flatMap((text, i) => {
      const y = firstLane + i * pitch + bar / 2 + nameSize * 0.35;
      return i % every === 0 ? [{ text, x: margin, y }] : [];
    }),
    type: { name: nameSize, period: text, duration: small, mark: bar * 0.7 },
  };
}

const widestPitch = 62;

/** How much a time line must be enlarged for its smallest text to have this size. */
export const zoomFor = (textSize: number, kind: Kind): number => Math.max(1, textSize / textSizes[kind][1]);

/** Lanes that fill a picture of this height, below labels that would like to have `head`. */
export function lanesIn(height: number, head: number): Measures['time'] {
  const above = Math.min(1.2 * head, 0.27 * height);
  const pitch = Math.min(widestPitch, (height - above) / usualLanes);
  return { top: 0, head: above, pitch, bar: Math.round(pitch * 0.66) };
}

export const laneTop = ({ firstLane, pitch, tops }: TimeLayout, lane: number): number =>
  tops?.[lane] ?? firstLane + lane * pitch;
