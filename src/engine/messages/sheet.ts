import type { Translate } from '../i18n/translator';
import type { Instant, ProcessId, StepIndex } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import { nameIn, type Setup } from '../kernel/world';
import { type BoxText, boxText } from './box-text';
import type { Arrival, Life, Send, SentMessage } from './exchange-types';
import { type Box, type Break, isOutcome } from './scene-types';

export interface LayoutOptions {
  /** The processes that are shown, from the top. */
  readonly lanes: readonly ProcessId[];
  readonly showsAll: boolean;
  readonly t: Translate;
  /** One width for all labels and outcomes, so that an empty box gives nothing away. */
  readonly labelWidth?: number | undefined;
}

/** The horizontal places of everything in a diagram. It grows in place, and nothing on it ever moves. */
export interface Sheet {
  readonly options: LayoutOptions;
  readonly setup: Setup<ProtocolTypes>;
  readonly tracks: ReadonlyMap<ProcessId, Track>;
  readonly breaks: Omit<Break, 'y'>[];
  readonly bundles: Bundle[];
  readonly origins: Map<Send, Origin>;
  readonly flying: Map<SentMessage, Flight>;
  /** The arrows of each label so far, as vectors. */
  readonly fans: Map<PlacedBox, { readonly dx: number; readonly dy: number }[]>;
  /** The steps in which an arrow ends, in order. */
  readonly arrowSteps: StepIndex[];
  /** Where the last step that shows something begins, and its time. */
  x: number;
  at: Instant | null;
  /** The right end of everything so far. The playhead stands there. */
  head: number;
}

/** One lane. Its lists are in the order of both steps and places. */
export interface Track {
  readonly process: ProcessId;
  readonly name: string;
  readonly row: number;
  readonly boxes: PlacedBox[];
  readonly lives: { readonly step: number; readonly x: number; readonly life: Life }[];
  /** The folds that still count, by their wording. */
  readonly folds: Map<string, Fold>;
  /** The last label, while more receivers can join it. */
  broadcast: { readonly box: PlacedBox; readonly wording: string; readonly receivers: Set<ProcessId> } | null;
  /** Where the next box can begin. */
  free: number;
  /** The last step with anything on it but a fold. */
  lastStep: number;
}

export interface PlacedBox extends Omit<Box, 'y'> {
  /** Only a fold has these. `label` is null for heartbeats. */
  readonly folded: Pick<Fold, 'label' | 'counts'> | null;
}

export interface Fold {
  readonly box: PlacedBox;
  readonly label: string | null;
  /** Its number from each of these steps on. */
  readonly counts: { readonly step: StepIndex; readonly count: number }[];
  readonly countsByReceiver: Map<ProcessId, number>;
}

/** Where the arrows of a send begin. A folded heartbeat has no box. */
export interface Origin {
  readonly x: number;
  readonly box: PlacedBox | null;
  readonly fold: Fold | null;
}

export interface Flight {
  readonly key: string;
  readonly send: Send;
  readonly message: SentMessage;
  readonly box: PlacedBox;
  readonly x: number;
  /** The step from which it is drawn. */
  readonly since: StepIndex;
  readonly bundle: Bundle;
  /** Without `x`, it is left out once it has arrived. */
  end: { readonly step: StepIndex; readonly x: number | null; readonly arrival: Arrival } | null;
}

/** Consecutive flights with their extent, so that a scene can skip them together. */
export interface Bundle {
  readonly flights: Flight[];
  left: number;
  right: number;
  flying: number;
}

export const gaps = {
  /** Between two steps, and between two boxes. */
  step: 8,
  box: 6,
  /** Left of the tip of an arrow. */
  arrowhead: 12,
  /** The least width of an arrow, and what each lane that it crosses adds. */
  arrow: 40,
  perLane: 4,
} as const;

const bundleSize = 128;

export function emptySheet(
  setup: Setup<ProtocolTypes>,
  options: LayoutOptions,
  lives: ReadonlyMap<ProcessId, Life> = firstLives(setup),
): Sheet {
  const trackOf = (process: ProcessId, row: number): Track => ({
    process,
    name: nameIn({ setup }, process),
    row,
    boxes: [],
    lives: [{ step: -1, x: 0, life: lives.get(process) ?? 'up' }],
    folds: new Map(),
    broadcast: null,
    free: gaps.box,
    lastStep: -1,
  });
  const tracks = new Map(options.lanes.map((process, row) => [process, trackOf(process, row)]));
  return {
    options,
    setup,
    tracks,
    breaks: [],
    bundles: [],
    origins: new Map(),
    flying: new Map(),
    fans: new Map(),
    arrowSteps: [],
    x: 0,
    at: null,
    head: 0,
  };
}

export const firstLives = ({ processes, start }: Setup<ProtocolTypes>): Map<ProcessId, Life> =>
  new Map(processes.map(({ id, waitsBeside }) => [id, start === 'all' && waitsBeside === undefined ? 'up' : 'down']));

interface NewBox {
  readonly kind: Box['kind'];
  readonly step: StepIndex;
  readonly words: BoxText;
  readonly send?: Send;
  readonly folded?: PlacedBox['folded'];
}

/** Puts a box at the first free place of a lane, and reserves its width. */
export function addBox(sheet: Sheet, track: Track, { kind, step, words, send, folded = null }: NewBox): PlacedBox {
  const { process, boxes } = track;
  const box: PlacedBox = {
    key: `${process}:${boxes.length}`,
    kind,
    step,
    process,
    x: Math.max(sheet.x, track.free),
    width: send || isOutcome(kind) ? (sheet.options.labelWidth ?? words.width) : words.width,
    text: words.text,
    fullText: words.fullText,
    family: send?.family ?? null,
    isRefusal: send?.label.isRefusal === true,
    folded,
  };
  boxes.push(box);
  track.free = rightOf(box) + gaps.box;
  sheet.head = Math.max(sheet.head, track.free);
  if (folded === null) interrupt(track, step);
  return box;
}

export function addLabel(
  sheet: Sheet,
  track: Track,
  send: Send,
  step: StepIndex,
  kind: Box['kind'] = 'message',
): PlacedBox {
  return addBox(sheet, track, { kind, step, words: boxText(send.label, sheet.options.t), send });
}

export const rightOf = ({ x, width }: Pick<Box, 'x' | 'width'>): number => x + width;

/** Later messages must not join a label or a fold that stands before this step. */
export function interrupt(track: Track, step: number): void {
  if (track.folds.size > 0) track.folds.clear();
  track.broadcast = null;
  track.lastStep = step;
}

export function addFlight(
  { bundles, flying }: Sheet,
  { send, message, box, x, since }: Omit<Flight, 'key' | 'bundle' | 'end'>,
): Flight {
  let bundle = bundles.at(-1);
  if (bundle === undefined || bundle.flights.length === bundleSize) {
    bundle = { flights: [], left: x, right: x, flying: 0 };
    bundles.push(bundle);
  }
  const flight: Flight = {
    key: `${bundles.length}.${bundle.flights.length}`,
    send,
    message,
    box,
    x,
    since,
    bundle,
    end: null,
  };
  bundle.flights.push(flight);
  bundle.left = Math.min(bundle.left, x);
  bundle.flying++;
  flying.set(message, flight);
  return flight;
}

export function endFlight(sheet: Sheet, flight: Flight, end: NonNullable<Flight['end']>): void {
  flight.end = end;
  flight.bundle.flying--;
  flight.bundle.right = sheet.head;
  sheet.flying.delete(flight.message);
}
