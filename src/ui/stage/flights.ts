import { interpolateNumber } from 'd3-interpolate';
import type { ProtocolEntry } from '../../engine/contract/entry';
import type { Token } from '../../engine/contract/story';
import type { Translate } from '../../engine/i18n/translator';
import { type InFlight, unordered } from '../../engine/kernel/agenda';
import { isByHand } from '../../engine/kernel/by-hand';
import type { MessageId, ProcessId } from '../../engine/kernel/ids';
import { oncePer } from '../../engine/kernel/once-per';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import { at, lowerBound, slice } from '../../engine/kernel/vector';
import { positionOf } from '../../engine/kernel/world';
import type { AnyWorld } from '../../engine/runs/any-trace';
import { isVote, longLabel } from '../../engine/story/ballot-text';
import { isHeartbeat } from '../../engine/story/heartbeat';
import { instantAt, secondAt } from '../../engine/story/reading';
import type { Telling, Flight as ToldFlight } from '../../engine/story/telling';
import type { ToldRun } from '../../state/player/story/told-run';
import type { Measures } from '../layout/measures';
import { type FlightClock, type Progress, runClock } from './flight-clock';
import { markWidth } from './mark';
import { pillWidth, type ShownToken, widthOf } from './pill';
import { type Row, rowOf, type Seat } from './row';
import { sizesOf } from './sizes';
import {
  type Area,
  areTouching,
  type Candidate,
  dot,
  isDuring,
  meant,
  small,
  type Text,
  type TextOf,
  textsFor,
} from './texts';
import { type Point, type Way, waysOver } from './ways';
import { isDrawn, type Wire } from './wires-in';

/** A message on its way through the sky. */
export interface Flight extends Text {
  readonly id: MessageId;
  readonly type: string;
  readonly to: ProcessId;
  readonly sentAt: number;
  readonly at: number;
  readonly progress: Progress;
  /** After its arrival, it sinks behind its card until this instant. */
  readonly sunkAt: number;
  readonly tokens: readonly ShownToken[];
  readonly way: Way;
  /** The shares of its way at which it appears and arrives. */
  readonly course: Edges;
  /** The share at which a cut stops it, or else 1. */
  readonly stopsAt: number;
  /** The page shows it completely while its centre is between these. */
  readonly between: Edges;
  readonly isOnWire: boolean;
}

type Edges = readonly [from: number, to: number];

/** How long a message needs to sink behind its card, in seconds of the reader. */
const sinkingSeconds = 0.3;
const depth = 40;

type Moving = Pick<Flight, 'progress' | 'at' | 'sunkAt' | 'way' | 'course' | 'stopsAt' | 'between'>;

/** The share of its way that lies behind a message. */
export function shareOf({ progress, course: [from, to], stopsAt }: Moving, now: number): number {
  return Math.min(interpolateNumber(from, to)(within([0, 1], progress(now))), stopsAt);
}

export function placeOf(flight: Moving, now: number): Point {
  const { progress, at: end, sunkAt, way, between } = flight;
  const { x, y } = way.at(shareOf(flight, now));
  const sunk = now > end ? (progress(now) - 1) / (progress(sunkAt) - 1 || 1) : 0;
  return { x: within(between, x), y: y + depth * sunk };
}

/** Whether no message moves as far as `distance` between two instants. */
export function moveLessThan(distance: number, flights: readonly Moving[], from: number, to: number): boolean {
  const before = flights.map(({ progress }) => progress(from));
  return flights.every(({ progress, way }, i) => Math.abs(progress(to) - (before[i] ?? 0)) * way.length < distance);
}

export const within = ([left, right]: Edges, x: number): number => Math.min(Math.max(x, left), right);

/** A run often rests just when a message leaves. With a head start, it has a tail then, and a broadcast has fanned out. */
const headStart = 0.2;
const courseOn = ({ length }: Way, { sky }: Measures): Edges => [
  headStart,
  1 - Math.min(headStart, (1.5 * sky.turn) / length),
];

export interface Sky {
  readonly world: AnyWorld;
  readonly run: ToldRun;
  /** By default, that of the run. */
  readonly clock?: FlightClock;
  readonly row: Row;
  readonly entry: Pick<ProtocolEntry, 'story' | 'portrait'>;
  readonly wires: readonly Wire[];
  /** The position of the chosen process, or -1. */
  readonly chosen: number;
  readonly wayOf: (from: number, to: number) => Way;
  readonly textOf: TextOf;
  readonly measures: Measures;
  readonly words: Translate;
  /** The height of a message with text. */
  readonly size: number;
}

export interface Flights {
  /** The messages of full size, including those that have just arrived. */
  readonly large: readonly Flight[];
  /** Small marks, such as the votes that change nothing. */
  readonly crowd: readonly Flight[];
  readonly heartbeats: readonly Flight[];
  /** Where a cut stops messages, which then get lost. */
  readonly losses: readonly Point[];
}

export function flightsIn(sky: Sky, now: number): Flights {
  // Its messages stand in queues.
  if (isByHand(sky.world)) return { large: [], crowd: [], heartbeats: [], losses: [] };
  const flights = [...unordered(sky.world.agenda)]
    .flatMap((item) => (item.type === 'arrive' ? (flightOf(item, sky) ?? []) : []))
    .sort((a, b) => a.id - b.id);
  const large = flights.filter(({ size }) => size === 'full');
  const crowd = flights.filter(({ size }) => size === 'small');
  // What the receiver sends at once would cover the message that has just arrived.
  const sinking = sinkingIn(sky, now).filter((one) => !large.some((next) => isCovered(one, next, sky.size)));
  const losses = crowd
    .filter(({ stopsAt }) => stopsAt < 1)
    .map(({ way }) => way.at(way.shareAt(stopOn(way, sky.row, 0).x)));
  return { large: [...sinking, ...large], crowd, heartbeats: flights.filter(({ size }) => size === 'dot'), losses };
}

/** Null if the sky does not show this packet. */
function flightOf(item: InFlight<ProtocolTypes>, sky: Sky): Flight | null {
  const { world, row, entry, wires, measures, size, clock = runClock } = sky;
  const { id, parcel, sentAt, at: end } = item;
  if (parcel.type !== 'message') return null;
  const [from, to] = [positionOf(world, item.from), positionOf(world, item.to)];
  const wire = wires.find(
    ({ follower, leader }) => (follower === from && leader === to) || (follower === to && leader === from),
  );
  const carried = entry.story.tokens(parcel.message, world);
  const isBeat = carried.length === 0;
  if (isBeat && !((wire !== undefined || isDrawn(sky, from, to)) && isHeartbeat(entry, parcel.message, world)))
    return null;
  const text = isBeat ? dot : sky.textOf(id);
  // A large election has a thousand small votes, and none of them needs words.
  const shown = text.size !== 'full' && carried[0]?.detail ? carried : shownOn(measures, carried, sky.words);
  const tokens = isBeat ? [beatOn(wire ?? wires.find(({ leader }) => leader === from))] : shown;
  const way = sky.wayOf(from, to);
  // Streams wait at a cut, so this is a datagram. If it still arrives, because the cut heals in time, it can have text.
  const isStopped = text.size !== 'full' && world.links[from]?.[to]?.cut;
  return {
    ...text,
    id,
    type: parcel.message.type,
    to: item.to,
    sentAt,
    at: end,
    progress: clock(item),
    sunkAt: end,
    tokens,
    way,
    course: isBeat ? [beatRadius(size) / way.length, 1] : courseOn(way, measures),
    stopsAt: isStopped ? stopOn(way, row, widthOf(tokens, size)).stopsAt : 1,
    between:
      text.size === 'full'
        ? edgesFor(shownWidth(tokens, size, text.named !== null), measures)
        : text.named === null
          ? [0, measures.width]
          : edgesFor(widthOf(tokens, sizesOf(measures).faint.labelHeight), measures),
    isOnWire: wire !== undefined,
  };
}

const beatOn = (wire: Wire | undefined): Token => ({
  form: 'notice',
  label: '',
  era: wire?.era ?? 'none',
  final: true,
  wave: '',
});
export const beatRadius = (size: number): number => size / 4;

/** In a swarm, the labels and tails of small messages would only cover each other. */
export const isSwarm = (crowd: readonly Flight[]): boolean => crowd.length > 64;

/** With more tails of small messages than this, nobody could follow one. */
const mostTails = 12;

/** The messages that draw a tail. That of the oldest on a way also serves those behind it. An election has too many small votes for tails. */
export function withTails({ large, crowd, heartbeats }: Omit<Flights, 'losses'>): readonly Flight[] {
  const lesser = [
    ...crowd.filter(({ tokens }) => !tokens[0]?.detail),
    ...heartbeats.filter(({ isOnWire }) => !isOnWire),
  ];
  const oldest = new Map(lesser.toReversed().map((flight) => [flight.way, flight]));
  return [...(oldest.size > mostTails || isSwarm(crowd) ? [] : oldest.values()), ...large];
}

/**
 * A message looks like the block that it will leave behind. On a phone, a block has room only for its label, and a vote for its
 * short form.
 */
function shownOn({ kind }: Measures, tokens: readonly Token[], words: Translate): readonly ShownToken[] {
  const isPhone = kind === 'phone';
  return tokens.map((token): ShownToken => {
    const { called, detail, drawn } = token;
    if (drawn) return { ...token, label: words(drawn) };
    if (detail || isVote(token)) return { ...token, longLabel: longLabel(token, words, isPhone) };
    return isPhone || called === undefined ? token : { ...token, label: called };
  });
}

const isCovered = (one: Flight, next: Flight, height: number): boolean =>
  next.sentAt >= one.at && areTouching(areaOf(one, one.at, height), areaOf(next, next.sentAt, height));

export const areaOf = (flight: Flight, now: number, height: number): Area => ({
  ...placeOf(flight, now),
  width: widthAt(flight, now, height),
  height,
});

function widthAt(flight: Flight, now: number, height: number): number {
  const { size, tokens } = flight;
  if (size === 'full') return shownWidth(tokens, height, hasName(flight, now));
  if (size === 'dot') return height;
  return tokens[0]?.detail && !hasName(flight, now) ? markWidth(tokens[0], height) : widthOf(tokens, height);
}

/** A message sinks as it has arrived. */
export const hasName = ({ named, at: end }: Flight, now: number): boolean => isDuring(named, Math.min(now, end));

const shownWidth = (tokens: readonly Token[], height: number, isNamed: boolean): number =>
  isNamed ? pillWidth(tokens, height) : widthOf(tokens, height);

/** On a phone, a long request is wider than half the card from which it starts. */
const edgesFor = (width: number, page: Measures): Edges => [width / 2 + 3, page.width - width / 2 - 3];

function sinkingIn(sky: Sky, now: number): readonly Flight[] {
  const { world, run, wayOf, textOf, measures, size, clock = runClock } = sky;
  const { reading, telling } = run;
  const since = instantAt(reading, secondAt(reading, now) - sinkingSeconds);
  const [from, to] = [since, now].map((when) => lowerBound(telling.flights, (flight) => flight.at > when));
  return [...slice(telling.flights, from, to)]
    .filter(({ id }) => textOf(id).size === 'full')
    .map(({ id, from: sender, to: receiver, sentAt, at: end, tokens: carried }) => {
      const tokens = shownOn(measures, carried, sky.words);
      const text = textOf(id);
      const sunkAt = instantAt(reading, secondAt(reading, end) + sinkingSeconds);
      const way = wayOf(positionOf(world, sender), positionOf(world, receiver));
      const between = edgesFor(shownWidth(tokens, size, text.named !== null), measures);
      const course = courseOn(way, measures);
      return {
        ...text,
        id,
        type: '',
        to: receiver,
        sentAt,
        at: end,
        progress: clock({ id, sentAt, at: end }),
        sunkAt,
        tokens,
        way,
        course,
        stopsAt: 1,
        between,
        isOnWire: false,
      };
    });
}

/** Chooses the messages with text for a whole run. Cuts move the cards later, but must not change this choice, except for ballots: their wide labels would cover each other. */
export function textsOf(
  { telling }: ToldRun,
  seats: readonly Seat[],
  measures: Measures,
  words: Translate,
  inFlight: readonly ToldFlight[] = [],
  clock: FlightClock = runClock,
): TextOf {
  const row: Row = rowOf(
    seats.map((seat) => ({ ...seat, side: 0 })),
    measures,
    false,
  );
  if (row.form === 'column') return () => small;
  const { message: height, faint } = sizesOf(measures);
  const { labelHeight } = faint;
  const wayOf = waysOver(row, measures);
  const presentWayOf = seats.some(({ side }) => side !== 0) ? waysOver(rowOf(seats, measures, false), measures) : wayOf;
  const subjects = [...slice(telling.scenes)].map(({ claim }) =>
    claim.about.flatMap((subject) => (subject.type === 'message' ? subject.id : [])),
  );
  const mentioned = new Set(subjects.flat());
  const singled = new Set(subjects.filter(({ length }) => length === 1).flat());
  const positions = new Map<ProcessId, number>(seats.map(({ id }, i) => [id, i]));
  const candidates = [...slice(telling.flights), ...inFlight]
    // A cut stops a message halfway, but one to a dead process flies all the way.
    .filter(({ tokens, lost }) => tokens.length > 0 && !(lost && telling.cuts.length > 0))
    .map(({ id, from, to, sentAt, at: end, tokens, changed }): Candidate => {
      // Any message gets text if there is room, but an election has too many votes for that. A No is always news.
      const isIdle = tokens[0]?.form === 'vote' && !changed;
      const isMeant = mentioned.has(id) || (!isIdle && isBetween(telling, from, to, sentAt));
      const weight = (isMeant ? meant : 0) + (isIdle ? 0 : 1 + Number(changed) + Number(tokens[0]?.final));
      const ends = { from: positions.get(from) ?? 0, to: positions.get(to) ?? 0 };
      // A question stands still, and none of its votes may cover another.
      const isDecisive = isVote(tokens[0]) && changed && !inFlight.some((each) => each.id === id);
      return { id, ...ends, sentAt, at: end, tokens, weight, isDecisive, isSingledOut: singled.has(id) };
    });
  const widthsOf = oncePer((carried: Candidate['tokens']) => {
    const tokens = shownOn(measures, carried, words);
    return { bare: widthOf(tokens, height), named: pillWidth(tokens, height), label: widthOf(tokens, labelHeight) };
  });
  const progressOf = oncePer(clock);
  return textsFor(candidates, (candidate, instant, isNamed, isSmall) => {
    const { from, to, at: end, tokens } = candidate;
    const progress = progressOf(candidate);
    const way = (tokens[0]?.detail ? presentWayOf : wayOf)(from, to);
    const width = widthsOf(tokens)[isSmall ? 'label' : isNamed ? 'named' : 'bare'];
    const [course, between] = [courseOn(way, measures), edgesFor(width, measures)];
    const { x, y } = placeOf({ progress, at: end, sunkAt: end, way, course, stopsAt: 1, between }, instant);
    return { x, y, width, height: isSmall ? labelHeight : height };
  });
}

/** Whether the sentence at an instant is mainly about the sender of a message, and also about its receiver. */
function isBetween({ scenes }: Telling, from: ProcessId, to: ProcessId, when: number): boolean {
  const { about = [] } = at(scenes, lowerBound(scenes, (scene) => scene.at > when) - 1)?.claim ?? {};
  const [first, ...others] = about.map((subject) => subject.type === 'process' && subject.id);
  return first === from && others.includes(to);
}

/** The first cut on a way, and the share after which a message of this width stops. A cut on one side of the row has no line. */
export function stopOn(way: Way, { cuts }: Row, width: number): { readonly x: number; readonly stopsAt: number } {
  const [start, end] = [way.at(0).x, way.at(1).x];
  const crossed = cuts.filter((cut) => (cut - start) * (cut - end) < 0);
  const x = crossed.at(start < end ? 0 : -1) ?? (start + end) / 2;
  return { x, stopsAt: way.shareAt(x + Math.sign(start - end) * (width / 2 + 9)) };
}
