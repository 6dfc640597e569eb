import { firstIndex } from '../kernel/first-index';
import type { Instant, ProcessId } from '../kernel/ids';
import type { Exchange, ExchangeStep, Life, Mark, Send, SentMessage } from './exchange-types';
import { hasArrow } from './place-arrival';
import { placeStep, showsStep } from './place-step';
import { type Sight, sceneOfSheet } from './scene';
import type { MessageScene } from './scene-types';
import { addLabel, emptySheet, endFlight, firstLives, gaps, type LayoutOptions, rightOf, type Sheet } from './sheet';

/** A picture with more rows is too long to read, and too high for the canvas of some browsers. */
export const mostRows = 40;

/** A row may end once it is this full, if fewer arrows then cross its end. */
const leastFill = 0.6;
/** What speaks against an end of a row, in arrows that cross it. */
const costs = { splitStep: 2, noOpening: 2, emptyRow: 8 } as const;

/** These marks begin something, so a row best begins with one. */
const openingKinds: ReadonlySet<Mark['kind']> = new Set(['request', 'fault', 'repair', 'timeout']);

export const isOpening = ({ marks }: ExchangeStep): boolean => marks.some(({ kind }) => openingKinds.has(kind));

export interface RowRange {
  /** The first and the last step. */
  readonly from: number;
  readonly to: number;
  readonly width: number;
}

/** What a row takes over from the rows before it. */
interface RowStart {
  readonly blank: Sheet;
  readonly lives: ReadonlyMap<ProcessId, Life>;
  readonly at: Instant | null;
}

/** Steps that stay in one row. */
type Piece = ExchangeStep[];

export interface Row {
  readonly sheet: Sheet;
  /** The place of the playhead after each of its steps. */
  readonly heads: readonly { readonly step: number; readonly x: number }[];
  readonly right: number;
}

/** The rows of a range at its end. */
export const rowsOf = (exchange: Exchange, options: LayoutOptions, range: RowRange): MessageScene[] | null =>
  wrap(exchange, options, range)?.map((row) => sceneOfRow(row, { playhead: range.to })) ?? null;

/** What has happened in a row. */
export function sceneOfRow({ sheet, heads, right }: Row, sight: Omit<Sight, 'left' | 'right'>): MessageScene {
  const head = heads.findLast(({ step }) => step <= sight.playhead)?.x ?? 0;
  return sceneOfSheet(sheet, { ...sight, left: 0, right }, Math.min(head, right - gaps.box));
}

/**
 * A range of steps, wrapped into rows. An arrow that crosses the end of a row gets its label again in the row in which it ends. A row
 * is wider than `width` only if a single label or arrow is, or through `labelWidth`. Null if there are more than `mostRows`.
 */
export function wrap(exchange: Exchange, options: LayoutOptions, { from, to, width }: RowRange): Row[] | null {
  const { setup } = exchange.trace;
  // A worksheet breaks at the same steps as its key.
  const blank = emptySheet(setup, { ...options, labelWidth: undefined });
  const steps = exchange.steps.slice(Math.max(0, from), Math.min(to + 1, exchange.length));
  const mostPieces = Math.ceil(width / gaps.step);
  if (steps.filter((step) => showsStep(blank, step)).length > mostRows * mostPieces) return null;
  const pieces = piecesOf(blank, steps);
  const leftOut = new Map(
    steps.flatMap(({ arrivals }) =>
      arrivals
        .filter((arrival) => !hasArrow(blank, arrival) && arrival.send.folded === null)
        .map((arrival) => [arrival.message, arrival]),
    ),
  );
  let start: RowStart = {
    blank,
    lives: livesAfter(firstLives(setup), exchange.steps.slice(0, Math.max(0, from))),
    at: null,
  };
  const rows: Row[] = [];
  do {
    if (rows.length === mostRows) return null;
    const taken = pieces.splice(0, lengthOfRow(start, pieces.slice(0, mostPieces + 1), width, leftOut)).flat();
    const { sheet, heads } = placeRow({ ...start, blank: emptySheet(setup, options) }, taken);
    for (const [message, flight] of sheet.flying) {
      const arrival = leftOut.get(message);
      if (arrival) endFlight(sheet, flight, { step: flight.since, x: null, arrival });
    }
    const right = Math.max(
      sheet.head,
      pieces.length + rows.length > 0 ? width : Math.min(width, sheet.head + gaps.arrow),
    );
    rows.push({ sheet, heads, right });
    start = { blank, lives: livesAfter(start.lives, taken), at: sheet.at };
  } while (pieces.length > 0);
  return rows;
}

function livesAfter(before: RowStart['lives'], steps: readonly ExchangeStep[]): RowStart['lives'] {
  const lives = new Map(before);
  for (const { marks } of steps) for (const { process, life } of marks) if (life) lives.set(process, life);
  return lives;
}

/** A piece begins with each step that can take room. */
function piecesOf(blank: Sheet, steps: readonly ExchangeStep[]): Piece[] {
  const pieces: Piece[] = [];
  const folds = new Set<string>();
  for (const step of steps.flatMap(partsOf)) {
    const isShown = showsStep(blank, step);
    if (isShown) folds.clear();
    const known = folds.size;
    if (!isShown)
      for (const { from, folded, wording } of step.sends) folds.add(`${from} ${folded === 'retry' ? wording : ''}`);
    if (isShown || folds.size > known || pieces.length === 0) pieces.push([]);
    pieces.at(-1)?.push(step);
  }
  return pieces;
}

/** One step can be wider than a row, such as a leader's that sends a whole log. */
function partsOf(step: ExchangeStep): readonly ExchangeStep[] {
  const { arrivals, marks, sends, process } = step;
  if (arrivals.length + marks.length + sends.length < 2 || (step.folded === 'heartbeat' && sends.length < 2))
    return [step];
  const empty: ExchangeStep = { ...step, arrivals: [], marks: [], sends: [] };
  const ends = arrivals.map((arrival) => ({ ...empty, arrivals: [arrival] }));
  const marked = process === null ? [{ ...empty, marks }] : marks.map((mark) => ({ ...empty, marks: [mark] }));
  const sent = sends.map((send) => ({ ...empty, sends: [send] }));
  return arrivals[0]?.fate === 'lost' ? [...marked, ...ends] : [...ends, ...marked, ...sent];
}

/** How many of these pieces the next row takes. */
function lengthOfRow(
  start: RowStart,
  pieces: readonly Piece[],
  width: number,
  leftOut: ReadonlyMap<SentMessage, unknown>,
): number {
  const placed = (length: number): Sheet => placeRow(start, pieces.slice(0, length).flat()).sheet;
  const most = Math.max(
    1,
    firstIndex([...pieces.keys()], (last) => placed(last + 1).head > width),
  );
  if (most >= pieces.length) return most;
  let best = { length: most, cost: Number.POSITIVE_INFINITY };
  for (let length = most; length > 0; length--) {
    const { head, flying } = placed(length);
    const waste = costs.emptyRow * (1 - head / width);
    if (head < leastFill * width || waste >= best.cost) break;
    const splitsStep = pieces[length - 1]?.at(-1)?.index === pieces[length]?.[0]?.index;
    const opensNext = pieces[length]?.slice(0, 1).some(isOpening);
    const crossing = [...flying.keys()].filter((message) => !leftOut.has(message)).length;
    const cost = crossing + waste + (splitsStep ? costs.splitStep : 0) + (opensNext ? 0 : costs.noOpening);
    if (head <= width && cost < best.cost) best = { length, cost };
  }
  return best.length;
}

function placeRow({ blank, lives, at }: RowStart, steps: readonly ExchangeStep[]): Omit<Row, 'right'> {
  const sheet = emptySheet(blank.setup, blank.options, lives);
  sheet.at = at;
  for (const send of carriedInto(sheet, steps)) {
    const track = sheet.tracks.get(send.from);
    if (track === undefined) continue;
    const box =
      track.broadcast?.wording === send.wording
        ? track.broadcast.box
        : addLabel(sheet, track, send, send.step, 'continued');
    track.broadcast = { box, wording: send.wording, receivers: new Set() };
    sheet.origins.set(send, { x: rightOf(box), box, fold: null });
  }
  for (const track of sheet.tracks.values()) track.broadcast = null;
  const heads = steps.map((step) => {
    placeStep(sheet, step);
    return { step: step.index, x: sheet.head };
  });
  return { sheet, heads };
}

/** What was sent before these steps, and ends in them. */
function carriedInto(sheet: Sheet, steps: readonly ExchangeStep[]): readonly Send[] {
  const carried = new Set<Send>();
  for (const { arrivals } of steps)
    for (const arrival of arrivals) if (hasArrow(sheet, arrival)) carried.add(arrival.send);
  for (const { sends } of steps) for (const send of sends) carried.delete(send);
  return [...carried].sort((a, b) => a.step - b.step);
}
