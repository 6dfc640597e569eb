import { interpolateNumber } from 'd3-interpolate';
import type { Token } from '../../engine/contract/story';
import type { MessageId } from '../../engine/kernel/ids';
import { isVote } from '../../engine/story/ballot-text';

/** A message that could have text. */
export interface Candidate {
  readonly id: MessageId;
  readonly from: number;
  readonly to: number;
  readonly sentAt: number;
  readonly at: number;
  readonly tokens: readonly Token[];
  /** The greater, the earlier it gets its text. Zero: only beside one that is singled out. */
  readonly weight: number;
  /** Whether a sentence is about no other message. Then even the messages next to it matter. */
  readonly isSingledOut?: boolean;
  /** A vote that changes a card or the tally. It keeps its full size even if it passes another. */
  readonly isDecisive?: boolean;
}

/** Where the centre of a message is, and half its size. */
export interface Area {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}
type AreaAt = (candidate: Candidate, instant: number, hasName: boolean, isSmall?: boolean) => Area;

/** From one instant to another. */
export type Interval = readonly [from: number, until: number];
export const isDuring = (interval: Interval | null, now: number): boolean =>
  interval !== null && interval[0] <= now && now <= interval[1];

/** How much of a message the sky shows. */
export interface Text {
  /** Only a heartbeat is a dot. */
  readonly size: 'dot' | 'small' | 'full';
  /** When it has room for its name. A small vote shows its detail then. */
  readonly named: Interval | null;
}
export const dot: Text = { size: 'dot', named: null };
export const small: Text = { size: 'small', named: null };
export type TextOf = (id: MessageId) => Text;

/** The weight of a message that a sentence is about. */
export const meant = 4;

/** Readers can follow only a few texts that move. */
const mostTexts = 5;
const mostDecisive = 8;
/** The labels that one flight can meet. This bounds the work in a large election. */
const mostLabels = 14;
const samples = 24;

/**
 * Chooses the messages whose marks have text. It decides once for the whole flight, so that nothing flickers. At most
 * five have text at the same time, and never two that touch. Only decisive votes go beyond that.
 */
export function textsFor(candidates: readonly Candidate[], areaAt: AreaAt): TextOf {
  const bursts = new Map(burstsOf(candidates).flatMap((burst) => burst.map(({ id }) => [id, burst] as const)));
  const chosen = new Map<readonly Candidate[], ReadonlyMap<MessageId, Text>>();
  return (id) => {
    const burst = bursts.get(id);
    if (burst === undefined) return small;
    const known = chosen.get(burst) ?? chooseIn(burst, areaAt);
    chosen.set(burst, known);
    return known.get(id) ?? small;
  };
}

/** Splits a run where nothing is in flight. So a long run needs work only for the part that the page shows. */
function burstsOf(candidates: readonly Candidate[]): readonly (readonly Candidate[])[] {
  const bursts: Candidate[][] = [];
  let end = Number.NEGATIVE_INFINITY;
  for (const candidate of [...candidates].sort((a, b) => a.sentAt - b.sentAt)) {
    if (candidate.sentAt > end) bursts.push([]);
    bursts.at(-1)?.push(candidate);
    end = Math.max(end, candidate.at);
  }
  return bursts;
}

function chooseIn(burst: readonly Candidate[], areaAt: AreaAt): ReadonlyMap<MessageId, Text> {
  const chosen: Candidate[] = [];
  // Beside a late message, one that changes nothing can be the point, such as a request that is refused.
  const least = burst.length <= 4 * mostTexts && burst.some(({ isSingledOut }) => isSingledOut) ? 0 : 1;
  for (const candidate of burst.filter(({ weight }) => weight >= least).sort((a, b) => b.weight - a.weight)) {
    if (hasRoom(candidate, rivalsOf(candidate, chosen), areaAt)) chosen.push(candidate);
  }
  const texts = new Map<MessageId, Text>();
  const shownArea = (one: Candidate, instant: number): Area =>
    areaAt(one, instant, isDuring(texts.get(one.id)?.named ?? null, instant));
  for (const one of chosen) {
    const rivals = rivalsOf(one, chosen);
    const isFree = (instant: number): boolean =>
      !rivals.some(
        (rival) =>
          isDuring([rival.sentAt, rival.at], instant) &&
          areTouching(areaAt(one, instant, true), shownArea(rival, instant), areAlike(one, rival)),
      );
    texts.set(one.id, { size: 'full', named: one.tokens[0]?.name === undefined ? null : longestPart(one, isFree) });
  }
  labelBallots(burst, chosen, texts, areaAt);
  return texts;
}

/** Gives each small vote or ballot its detail for the part of its way on which that covers no text. */
function labelBallots(
  burst: readonly Candidate[],
  chosen: readonly Candidate[],
  texts: Map<MessageId, Text>,
  areaAt: AreaAt,
): void {
  const labelled: Candidate[] = [];
  const ballots = burst.filter(({ id, tokens }) => tokens[0]?.detail && texts.get(id)?.size !== 'full');
  for (const one of ballots.sort((a, b) => b.weight - a.weight)) {
    const others = rivalsOf(one, labelled);
    const named =
      others.length >= mostLabels ? null : freePart(one, [...rivalsOf(one, chosen), ...others], texts, areaAt);
    texts.set(one.id, { size: 'small', named });
    if (named !== null) labelled.push(one);
  }
}

function freePart(
  one: Candidate,
  rivals: readonly Candidate[],
  texts: ReadonlyMap<MessageId, Text>,
  areaAt: AreaAt,
): Interval | null {
  // A text can also come or go between two samples.
  const step = (one.at - one.sentAt) / samples;
  return longestPart(one, (instant) => {
    const isNear = (part: Interval | null): boolean =>
      part !== null && part[0] - step < instant && instant < part[1] + step;
    const area = areaAt(one, instant, false, true);
    return !rivals.some((rival) => {
      const { size, named } = texts.get(rival.id) ?? small;
      const isShown = isNear(size === 'full' ? [rival.sentAt, rival.at] : named);
      return isShown && areTouching(area, areaAt(rival, instant, isNear(named), size !== 'full'));
    });
  });
}

/** The longest part of a flight during which a condition holds. Null if it is too short to read a name. */
function longestPart({ sentAt, at }: Candidate, holds: (instant: number) => boolean): Interval | null {
  const instantOf = (sample: number): number => interpolateNumber(sentAt, at)(sample / samples);
  let [from, until, start] = [0, 0, 0];
  for (let i = 0; i <= samples; i++) {
    if (!holds(instantOf(i))) start = i + 1;
    else if (i - start > until - from) [from, until] = [start, i];
  }
  return until - from < samples / 3 ? null : [instantOf(from), instantOf(until)];
}

/** The others that are in flight at the same time. */
const rivalsOf = (candidate: Candidate, chosen: readonly Candidate[]): readonly Candidate[] =>
  chosen.filter((rival) => rival !== candidate && rival.sentAt < candidate.at && rival.at > candidate.sentAt);

function hasRoom(candidate: Candidate, rivals: readonly Candidate[], areaAt: AreaAt): boolean {
  // The number of messages in flight is greatest when one of them starts.
  const starts = [candidate, ...rivals].map(({ sentAt }) => Math.max(sentAt, candidate.sentAt));
  const most = candidate.isDecisive ? mostDecisive : mostTexts;
  const isFull = starts.some(
    (instant) => rivals.filter(({ sentAt, at }) => sentAt <= instant && at > instant).length >= most,
  );
  return !isFull && (candidate.isDecisive || !rivals.some((rival) => doMeet(candidate, rival, areaAt)));
}

function doMeet(a: Candidate, b: Candidate, areaAt: AreaAt): boolean {
  const [from, to] = [Math.max(a.sentAt, b.sentAt), Math.min(a.at, b.at)];
  // Some protocols send a broadcast one message after the other.
  const isLenient = Math.abs(a.sentAt - b.sentAt) < (to - from) / 8 && areAlike(a, b);
  for (let i = 0; i <= samples; i++) {
    const instant = interpolateNumber(from, to)(i / samples);
    if (areTouching(areaAt(a, instant, false), areaAt(b, instant, false), isLenient)) return true;
  }
  return false;
}

/** A vote has its detail at its very end, where even a small overlap would hide it. */
const areAlike = (a: Candidate, b: Candidate): boolean =>
  !(isVote(a.tokens[0]) && a.tokens[0]?.detail) && a.from === b.from && a.tokens[0]?.wave === b.tokens[0]?.wave;

/** The messages of a broadcast say the same, so they may overlap a little where they start. */
export function areTouching(a: Area, b: Area, isLenient = false): boolean {
  const height = ((a.height + b.height) / 2) * (isLenient ? 0.75 : 0.97);
  const width = ((a.width + b.width) / 2) * (isLenient ? 0.8 : 1) + 2;
  return Math.abs(a.x - b.x) < width && Math.abs(a.y - b.y) < height;
}
