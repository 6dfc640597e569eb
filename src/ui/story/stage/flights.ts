import { unordered } from '../../../engine/kernel/agenda';
import type { MessageId, ProcessId } from '../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import type { Story, Token } from '../../../engine/kernel/story';
import { at, lowerBound, slice } from '../../../engine/kernel/vector';
import { positionOf } from '../../../engine/kernel/world';
import type { AnyWorld } from '../../../engine/runs/any-trace';
import { instantAt, secondAt } from '../../../engine/story/reading';
import type { Telling } from '../../../engine/story/telling';
import type { ToldRun } from '../../../state/player/told-run';
import type { Measures } from '../measures';
import { markWidth } from './mark';
import { type Row, rowOf, type Seat } from './row';
import { type Area, areTouching, type Candidate, meant, type TextOf, textsFor } from './texts';
import { type Point, type Way, waysOver } from './ways';

/** A message on its way through the sky. */
export interface Flight {
  readonly id: MessageId;
  readonly type: string;
  readonly to: number;
  readonly sentAt: number;
  readonly at: number;
  /** After its arrival, it sinks behind its card until this instant. */
  readonly sunkAt: number;
  readonly tokens: readonly Token[];
  readonly way: Way;
  /** The page shows its marks completely while its centre is between these. */
  readonly between: Edges;
  readonly caption: CaptionPlace | null;
  /** Whether it has only an arrow. Its mark is then in the crowd. */
  readonly isFaint?: boolean;
}

type Edges = readonly [left: number, right: number];

export interface CaptionPlace {
  /** Left of the marks (-1), right of them (1), or above them (0). */
  readonly side: -1 | 0 | 1;
  /** A caption above the marks is complete while its centre is between these. */
  readonly between: Edges;
}

/** How long a message needs to sink behind its card, in seconds of the reader. */
const sinkingSeconds = 0.3;
const depth = 40;

type Moving = Pick<Flight, 'sentAt' | 'at' | 'sunkAt' | 'tokens' | 'way' | 'between'>;

export function placeOf({ sentAt, at: end, sunkAt, way, between }: Moving, now: number): Point {
  const { x, y } = way.at((now - sentAt) / (end - sentAt || 1));
  return { x: within(between, x), y: y + (depth * Math.max(0, now - end)) / (sunkAt - end || 1) };
}

export const within = ([left, right]: Edges, x: number): number => Math.min(Math.max(x, left), right);

export interface Sky {
  readonly world: AnyWorld;
  readonly run: ToldRun;
  readonly row: Row;
  readonly story: Story<ProtocolTypes>;
  readonly wayOf: (from: number, to: number) => Way;
  readonly textOf: TextOf;
  readonly measures: Measures;
  /** The height of a message with text. */
  readonly size: number;
}

export interface Flights {
  /** The messages with text, including those that have just arrived. */
  readonly named: readonly Flight[];
  readonly crowd: readonly Flight[];
  /** Where a cut stops messages, which then get lost. */
  readonly losses: readonly Point[];
}

export function flightsIn(sky: Sky, now: number): Flights {
  const { world, row, story, wayOf, textOf, measures, size } = sky;
  const [named, crowd, losses]: [Flight[], Flight[], Point[]] = [[], [], []];
  for (const item of unordered(world.agenda)) {
    if (item.type !== 'arrive' || item.parcel.type !== 'message') continue;
    const tokens = shownOn(measures, story.tokens(item.parcel.message, world));
    if (tokens.length === 0) continue;
    const [from, to] = [positionOf(world, item.from), positionOf(world, item.to)];
    const { id, sentAt, at: end } = item;
    const { type } = item.parcel.message;
    const text = textOf(id);
    const isFaint = text === 'none' || text === 'way';
    let way = wayOf(from, to);
    // Streams wait at a cut, so this is a datagram. If it still arrives, because the cut heals in time, it can have text.
    if (text === 'none' && world.links[from]?.[to]?.cut) {
      const { x, stopsAt } = stopOn(way, row, widthOf(tokens, size));
      const { at } = way;
      way = { ...way, at: (share) => at(Math.min(share, stopsAt)) };
      losses.push({ x, y: at(stopsAt).y });
    }
    // On a phone, a caption would run through the cut.
    const hasRoom = measures.kind !== 'phone' || row.cuts.length === 0;
    const caption = text === 'caption' && hasRoom ? captionPlace(way, size, measures) : null;
    const between: Edges = isFaint ? [0, measures.width] : edgesFor(tokens, sky);
    const flight = { id, type, to, sentAt, at: end, sunkAt: end, tokens, way, between, caption };
    if (isFaint) crowd.push(flight);
    if (text !== 'none') named.push({ ...flight, isFaint });
  }
  // What the receiver sends at once would cover the message that has just arrived.
  const sinking = sinkingIn(sky, now).filter((one) => !named.some((next) => isCovered(one, next, size)));
  return { named: [...named, ...sinking].sort((a, b) => a.id - b.id), crowd, losses };
}

/** A message looks like the block that it will leave behind. On a phone, a block has room only for its label. */
const shownOn = ({ kind }: Measures, tokens: readonly Token[]): readonly Token[] =>
  kind === 'phone' || tokens.every(({ called }) => called === undefined)
    ? tokens
    : tokens.map((token) => ({ ...token, label: token.called ?? token.label }));

const isCovered = (one: Flight, next: Flight, size: number): boolean =>
  next.sentAt >= one.at && areTouching(areaOf(one, one.at, size), areaOf(next, next.sentAt, size));

const areaOf = (flight: Moving, now: number, height: number): Area => ({
  ...placeOf(flight, now),
  ...{ width: widthOf(flight.tokens, height), height },
});

export const widthOf = (tokens: readonly Token[], height: number): number =>
  tokens.reduce((sum, token) => sum + markWidth(token, height) + 3, 0);

/** On a phone, a long request is wider than half the card from which it starts. */
function edgesFor(tokens: readonly Token[], { measures, size }: Pick<Sky, 'measures' | 'size'>): Edges {
  const half = widthOf(tokens, size) / 2 + 3;
  return [half, measures.width - half];
}

function sinkingIn(sky: Sky, now: number): readonly Flight[] {
  const { world, run, wayOf, textOf } = sky;
  const { reading, telling } = run;
  const since = instantAt(reading, secondAt(reading, now) - sinkingSeconds);
  const [from, to] = [since, now].map((when) => lowerBound(telling.flights, (flight) => flight.at > when));
  return [...slice(telling.flights, from, to)]
    .filter(({ id }) => ['marks', 'caption'].includes(textOf(id)))
    .map(({ id, from: sender, to: receiver, sentAt, at: end, tokens: carried }) => {
      const tokens = shownOn(sky.measures, carried);
      const position = positionOf(world, receiver);
      const sunkAt = instantAt(reading, secondAt(reading, end) + sinkingSeconds);
      const way = wayOf(positionOf(world, sender), position);
      const between = edgesFor(tokens, sky);
      return { id, type: '', to: position, sentAt, at: end, sunkAt, tokens, way, between, caption: null };
    });
}

/** Chooses the messages with text for a whole run. Cuts move the cards later, but must not change this choice. */
export function textsOf({ telling }: ToldRun, seats: readonly Seat[], measures: Measures, height: number): TextOf {
  const row: Row = rowOf(
    seats.map((seat) => ({ ...seat, side: 0 })),
    measures,
    false,
  );
  if (row.form === 'column') return () => 'none';
  const wayOf = waysOver(row, measures);
  const subjects = [...slice(telling.scenes)].map(({ claim }) =>
    claim.about.flatMap((subject) => (subject.type === 'message' ? subject.id : [])),
  );
  const mentioned = new Set(subjects.flat());
  const singled = new Set(subjects.filter(({ length }) => length === 1).flat());
  const positions = new Map<ProcessId, number>(seats.map(({ id }, i) => [id, i]));
  const candidates = [...slice(telling.flights), ...(measures.inFlight ?? [])]
    // A cut stops a message halfway, but one to a dead process flies all the way.
    .filter(({ tokens, lost }) => tokens.length > 0 && !(lost && telling.cuts.length > 0))
    .map(({ id, from, to, sentAt, at: end, tokens, changed }): Candidate => {
      const isMeant = mentioned.has(id) || isBetween(telling, from, to, sentAt);
      const weight = (isMeant ? meant : 0) + (changed ? 2 : 0) + (tokens[0]?.final ? 1 : 0);
      const ends = { from: positions.get(from) ?? 0, to: positions.get(to) ?? 0 };
      return { id, ...ends, sentAt, at: end, tokens: shownOn(measures, tokens), weight, isSingledOut: singled.has(id) };
    });
  return textsFor(candidates, ({ from, to, sentAt, at: end, tokens }, instant, hasCaption) => {
    const way = wayOf(from, to);
    const between = edgesFor(tokens, { measures, size: height });
    const area = areaOf({ sentAt, at: end, sunkAt: end, tokens, way, between }, instant, height);
    if (!hasCaption) return area;
    const { side } = captionPlace(way, height, measures);
    const caption = captionWidth * height;
    return {
      ...area,
      x: area.x + (side * caption) / 2,
      width: area.width + caption,
      height: side === 0 ? 2.5 * height : height,
    };
  });
}

/** Whether the sentence at an instant is mainly about the sender of a message, and also about its receiver. */
function isBetween({ scenes }: Telling, from: ProcessId, to: ProcessId, when: number): boolean {
  const { about = [] } = at(scenes, lowerBound(scenes, (scene) => scene.at > when) - 1)?.claim ?? {};
  const [first, ...others] = about.map((subject) => subject.type === 'process' && subject.id);
  return first === from && others.includes(to);
}

/** About how much wider than its marks a message with a caption is, as a multiple of their height. */
const captionWidth = 7;

/** A caption stands on the right, or else on the left. If it would leave the page on both sides, it stands above. */
export function captionPlace(way: Way, height: number, page: Measures): CaptionPlace {
  const [start, end] = [way.at(0).x, way.at(1).x];
  const room = (captionWidth + 1) * height;
  const side = Math.max(start, end) + room <= page.width - page.margin ? 1 : Math.min(start, end) >= room ? -1 : 0;
  return { side, between: [room / 2, page.width - room / 2] };
}

/** The first cut on a way, and the share after which a message of this width stops. A cut on one side of the row has no line. */
export function stopOn(way: Way, { cuts }: Row, width: number): { readonly x: number; readonly stopsAt: number } {
  const [start, end] = [way.at(0).x, way.at(1).x];
  const crossed = cuts.filter((cut) => (cut - start) * (cut - end) < 0);
  const x = crossed.at(start < end ? 0 : -1) ?? (start + end) / 2;
  return { x, stopsAt: way.shareAt(x + Math.sign(start - end) * (width / 2 + 9)) };
}
