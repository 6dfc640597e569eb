import type { StepIndex } from '../kernel/ids';
import { boxText, measured } from './box-text';
import type { Arrival } from './exchange-types';
import { addToFold } from './folds';
import { sizes } from './scene-types';
import {
  addBox,
  addFlight,
  addLabel,
  endFlight,
  gaps,
  interrupt,
  type Origin,
  rightOf,
  type Sheet,
  type Track,
} from './sheet';

/** How much wider an arrow may get to pass a label of another lane. */
const longestDetour = 70;
/** The least distance between the tip of an arrow and the other arrows of its label. */
const tipDistance = 9;

export const hasArrow = ({ tracks, options }: Sheet, { isKept, send, message }: Arrival): boolean =>
  (isKept || options.showsAll) && tracks.has(send.from) && tracks.has(message.to);

/** Ends the arrow of a message on the lane of its receiver. */
export function placeArrival(sheet: Sheet, arrival: Arrival, step: StepIndex): void {
  const { send, message } = arrival;
  const flying = sheet.flying.get(message);
  const from = sheet.tracks.get(send.from);
  const to = sheet.tracks.get(message.to);
  if (!from || !to || !hasArrow(sheet, arrival)) {
    if (flying) endFlight(sheet, flying, { step, x: null, arrival });
    return;
  }
  const origin = originOf(sheet, from, arrival, step);
  const least = Math.max(
    sheet.x,
    to.free + gaps.arrowhead,
    origin.x + gaps.arrow + gaps.perLane * Math.abs(to.row - from.row),
  );
  const x = fanOut(sheet, origin, to.row - from.row, pastLabels(sheet, { from, to }, origin.x, least));
  sheet.x = x;
  to.free = x + (arrival.fate === 'lost' ? gaps.step : gaps.box);
  sheet.head = Math.max(sheet.head, to.free);
  if (arrival.fate !== 'lost') interrupt(to, step);
  let { box } = origin;
  if (box === null) {
    const { t } = sheet.options;
    const words = measured(t('exchange.from', { name: from.name, label: boxText(send.label, t).text }));
    box = addBox(sheet, to, { kind: 'message', step, words, send });
  }
  endFlight(sheet, flying ?? addFlight(sheet, { send, message, box, x: origin.x, since: step }), { step, x, arrival });
  if (sheet.arrowSteps.at(-1) !== step) sheet.arrowSteps.push(step);
}

/**
 * A heartbeat that turns out to matter leaves its fold, and gets its label only now. If its sender has done something since, a label
 * there would falsify the order. Then the origin has no box, and the label stands at the tip of the arrow.
 */
function originOf(sheet: Sheet, from: Track, { send, isCopy }: Arrival, step: StepIndex): Origin {
  const known = sheet.origins.get(send) ?? { x: 0, box: null, fold: null };
  if (known.fold && !isCopy) addToFold(known.fold, step, -1);
  if (known.box !== null || from.lastStep > send.step) return known;
  const box = addLabel(sheet, from, send, step);
  const origin = { x: rightOf(box), box, fold: known.fold };
  sheet.origins.set(send, origin);
  return origin;
}

/** An arrow that passes under a label seems to come from it. Later labels stand right of its tip, so only those so far matter. */
function pastLabels(
  { tracks }: Sheet,
  { from, to }: Readonly<Record<'from' | 'to', Track>>,
  start: number,
  least: number,
): number {
  const half = sizes.boxHeight / 2;
  const height = Math.abs(to.row - from.row) * sizes.lanePitch - half;
  let end = least;
  for (const { row, boxes } of tracks.values()) {
    if ((row - from.row) * (to.row - row) <= 0) continue;
    const middle = Math.abs(row - from.row) * sizes.lanePitch - half;
    for (const box of boxes.slice(-3)) {
      const passesLeft = start + ((end - start) * (middle + half)) / height < box.x;
      const clear = Math.ceil(start + ((rightOf(box) + gaps.box - start) * height) / (middle - half));
      if (!passesLeft && clear <= least + longestDetour) end = Math.max(end, clear);
    }
  }
  return end;
}

/** Two arrows of a broadcast on one line would read as one message that is passed on. Returns where this one ends. */
function fanOut({ fans }: Sheet, { box, x }: Origin, rows: number, least: number): number {
  if (box === null) return least;
  const fan = fans.get(box) ?? [];
  const dy = rows * sizes.lanePitch - (Math.sign(rows) * sizes.boxHeight) / 2;
  const isApart = (dx: number): boolean =>
    fan.every((other) => {
      const longer = Math.max(Math.hypot(dx, dy), Math.hypot(other.dx, other.dy));
      return other.dy * dy < 0 || Math.abs(dx * other.dy - dy * other.dx) >= tipDistance * longer;
    });
  let end = least;
  while (end <= least + longestDetour && !isApart(end - x)) end += gaps.box;
  if (end > least + longestDetour) end = least;
  fans.set(box, [...fan, { dx: end - x, dy }]);
  return end;
}
