import type { Instant } from '../../../engine/kernel/ids';
import { oncePer } from '../../../engine/kernel/once-per';
import { at, slice } from '../../../engine/kernel/vector';
import type { Lane, Telling } from '../../../engine/story/telling';
import { type Look, lookOf, type Outline } from './looks';
import { laneTop, type TimeLayout } from './time-layout';
import { positionOf, type TimeScale } from './time-scale';

/** A part of a lane in which its process looks the same. */
export interface Bar extends Look {
  readonly lane: number;
  readonly from: number;
  readonly to: number;
}

/** Shorter parts cannot be seen, so the next one begins where they did. */
const shortest = 1;

export function barsOf(lane: Lane, i: number, scale: TimeScale, right: number): readonly Bar[] {
  const bars: Bar[] = [];
  for (const { look, at: when } of looksOf(lane)) {
    const from = positionOf(scale, when);
    const before = bars.at(-1);
    if (before !== undefined) bars[bars.length - 1] = { ...before, to: from };
    const isShort = before !== undefined && from - before.from < shortest;
    if (isShort) bars.pop();
    bars.push({ ...look, lane: i, from: isShort ? before.from : from, to: right });
  }
  return bars;
}

/** When the look of a lane changes. Most changes of a card change only its text. */
const looksOf = oncePer((lane: Lane): readonly { readonly at: Instant; readonly look: Look }[] => {
  const looks: { at: Instant; look: Look }[] = [];
  for (const { at, place } of slice(lane.spans)) {
    const look = lookOf(place);
    const before = looks.at(-1)?.look;
    if (before?.fill !== look.fill || before.isPaused !== look.isPaused) looks.push({ at, look });
  }
  return looks;
});

/** Between two bars. */
const gap = 1.4;

/** One path for all bars of a colour, because thousands of elements would make the page slow. */
export function barPaths(bars: readonly Bar[], layout: TimeLayout): ReadonlyMap<string, string> {
  const paths = new Map<string, string>();
  for (const bar of bars)
    if (bar.fill !== null && bar.to - bar.from > gap)
      paths.set(bar.fill, (paths.get(bar.fill) ?? '') + shapeOf(bar, layout, 0));
  return paths;
}

/** The outlines of narrower bars would only be a smear. */
const narrowestOutlined = 5;

/** One path for all outlines of a colour. Only the visible parts, because in a long run a browser draws dashes very slowly. */
export function outlinePaths(bars: readonly Bar[], layout: TimeLayout): readonly (Outline & { readonly d: string })[] {
  const paths = new Map<string, Outline & { readonly d: string }>();
  for (const bar of bars) {
    const { outline } = bar;
    const [from, to] = [Math.max(bar.from, layout.left), Math.min(bar.to, layout.right)];
    if (outline === null || to - from < narrowestOutlined) continue;
    const d = (paths.get(outline.colour)?.d ?? '') + shapeOf({ ...bar, from, to }, layout, 0.5);
    paths.set(outline.colour, { ...outline, d });
  }
  return [...paths.values()];
}

function shapeOf({ isPaused, lane, from, to }: Bar, layout: TimeLayout, inset: number): string {
  const height = (isPaused ? layout.bar / 3 : layout.bar) - 2 * inset;
  const y = laneTop(layout, lane) + (layout.bar - height) / 2;
  return roundedBar(from + gap / 2 + inset, y, to - from - gap - 2 * inset, height);
}

export function roundedBar(x: number, y: number, width: number, height: number): string {
  const r = Math.min(3, width / 2, height / 3);
  const corner = (dx: number, dy: number): string => `a${short(r)} ${short(r)} 0 0 1 ${short(dx)} ${short(dy)}`;
  const [across, down] = [short(width - 2 * r), short(height - 2 * r)];
  return `M${short(x + r)} ${short(y)}h${across}${corner(r, r)}v${down}${corner(-r, r)}h-${across}${corner(-r, -r)}v-${down}${corner(r, -r)}z`;
}

export const short = (value: number): number => Math.round(value * 10) / 10;

/** Neighbouring lanes whose processes cannot reach each other: a line from one position to another, below a lane. */
export interface CutLine {
  readonly below: number;
  readonly from: number;
  readonly to: number;
}

/** Only the visible parts, because in a long run a browser draws dashes very slowly. */
export function cutLines({ cuts, lanes }: Telling, scale: TimeScale, { left, right }: TimeLayout): readonly CutLine[] {
  const laneOf = new Map(lanes.map(({ id }, i) => [id, i]));
  return [...slice(cuts)].flatMap(({ at: when, pairs }, i) => {
    const next = at(cuts, i + 1);
    const from = Math.max(left, positionOf(scale, when));
    const to = next === undefined ? right : Math.min(right, positionOf(scale, next.at));
    if (to <= from) return [];
    return pairs.flatMap(([a, b]) => {
      const below = laneOf.get(a) ?? 0;
      return laneOf.get(b) === below + 1 ? [{ below, from, to }] : [];
    });
  });
}
