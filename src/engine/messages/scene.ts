import { firstIndex } from '../kernel/first-index';
import { boxText } from './box-text';
import { foldText } from './folds';
import { type Layout, xOfStep } from './layout';
import { type Arrow, type Box, type LaneLine, type MessageScene, sizes } from './scene-types';
import { type Flight, rightOf, type Sheet, type Track } from './sheet';

export interface Sight {
  readonly left: number;
  readonly right: number;
  /** The last step that has happened. */
  readonly playhead: number;
  readonly lanePitch?: number | undefined;
  readonly boxHeight?: number;
}

/** From the top to the first lane, with room for the durations of breaks, and from the last lane to the bottom. */
export const margins = { top: 34, bottom: 18 } as const;
const breakTextY = 10;
/** An arrow begins this far inside the rounded corner of its label. */
const cornerInset = 2;
/** An arrow in flight ends this share of the pitch before the lane of its receiver. */
const restOfFlight = 0.25;

const yOf = (row: number, { lanePitch = sizes.lanePitch }: Sight): number => margins.top + row * lanePitch;

/** What is in sight and has happened. */
export const sceneOf = (layout: Layout, sight: Sight): MessageScene =>
  sceneOfSheet(
    layout.sheet,
    { ...sight, playhead: Math.min(sight.playhead, layout.length - 1) },
    xOfStep(layout, sight.playhead),
  );

/** Arrows in flight end at `head`. */
export function sceneOfSheet(sheet: Sheet, sight: Sight, head: number): MessageScene {
  const { left, right } = sight;
  const tracks = [...sheet.tracks.values()];
  const arrows = sheet.bundles
    .filter((bundle) => bundle.left - cornerInset <= right && (bundle.flying > 0 || bundle.right >= left))
    .flatMap(({ flights }) => flights.flatMap((flight) => arrowOf(sheet, flight, sight, head) ?? []));
  return {
    left,
    right,
    height: yOf(Math.max(0, tracks.length - 1), sight) + margins.bottom,
    lanes: tracks.map(({ process, name, row }) => ({ process, name, y: yOf(row, sight) })),
    lines: tracks.flatMap((track) => linesOf(track, sight)),
    breaks: within(sheet.breaks, sight).map((wait) => ({ ...wait, y: breakTextY })),
    arrows,
    boxes: tracks.flatMap((track) => boxesOf(sheet, track, sight)).sort((a, b) => a.step - b.step),
  };
}

const within = <T extends Pick<Box, 'x' | 'width' | 'step'>>(
  list: readonly T[],
  { left, right, playhead }: Sight,
): T[] =>
  list.slice(
    firstIndex(list, (item) => rightOf(item) >= left),
    firstIndex(list, ({ x, step }) => x > right || step > playhead),
  );

function linesOf({ lives, process, row }: Track, sight: Sight): LaneLine[] {
  const { left, right, playhead } = sight;
  const past = lives.filter(({ step, x }) => step <= playhead && x < right);
  return past
    .map(({ x, life }, i) => ({
      key: `${process}:${i}`,
      x1: Math.max(left, x),
      x2: past[i + 1]?.x ?? right,
      y: yOf(row, sight),
      life,
    }))
    .filter(({ x1, x2 }) => x1 < x2);
}

function boxesOf({ options }: Sheet, { boxes, row }: Track, sight: Sight): Box[] {
  const y = yOf(row, sight);
  return within(boxes, sight).flatMap(({ folded, ...box }) => {
    if (folded === null) return { ...box, y };
    const { counts, label } = folded;
    const count = counts[firstIndex(counts, ({ step }) => step > sight.playhead) - 1]?.count ?? 0;
    const text = foldText(label, count, options.t);
    return count === 0 ? [] : { ...box, y, text, fullText: text };
  });
}

function arrowOf({ tracks, options }: Sheet, flight: Flight, sight: Sight, head: number): Arrow | null {
  const { key, send, message, box } = flight;
  const end = flight.end !== null && flight.end.step <= sight.playhead ? flight.end : null;
  const x1 = flight.x - cornerInset;
  const x2 = end === null ? head : end.x;
  if (flight.since > sight.playhead || x2 === null || x2 < sight.left || x1 > sight.right) return null;
  const source = yOf(tracks.get(send.from)?.row ?? 0, sight);
  const target = yOf(tracks.get(message.to)?.row ?? 0, sight);
  // From the middle of its label, it would run under the next one of the lane.
  const corner = box.process === send.from ? (sight.boxHeight ?? sizes.boxHeight) / 2 - cornerInset : 0;
  const y1 = source + (target > source ? corner : -corner);
  const tip =
    end === null
      ? restOfFlight * (sight.lanePitch ?? sizes.lanePitch)
      : liftOfTip(tracks.get(message.to), { x1, x2 }, Math.abs(target - y1), sight);
  const fate = end?.arrival.fate ?? 'flying';
  return {
    key,
    box: box.key,
    text: boxText(send.label, options.t).fullText,
    from: send.from,
    to: message.to,
    content: message.content,
    sent: send.step,
    ended: end?.step ?? null,
    fate: fate === 'needless' ? 'ignored' : fate,
    family: send.family,
    isRefusal: send.label.isRefusal === true,
    isCopy: end?.arrival.isCopy === true,
    x1,
    y1,
    x2,
    y2: Math.round(target - Math.sign(target - y1) * tip),
  };
}

/** A flat arrow ends this far before its lane. Otherwise it would run under the box before its tip, and seem to come from that. */
function liftOfTip(
  track: Track | undefined,
  { x1, x2 }: Pick<Arrow, 'x1' | 'x2'>,
  height: number,
  { boxHeight = sizes.boxHeight }: Sight,
): number {
  const before = track?.boxes[firstIndex(track.boxes, ({ x }) => x >= x2) - 1];
  const clearance = boxHeight / 2 + cornerInset;
  if (before === undefined || rightOf(before) <= x1 || height <= clearance) return 0;
  const rest = (x2 - rightOf(before)) / (x2 - x1);
  return Math.max(0, (clearance - height * rest) / (1 - rest));
}
