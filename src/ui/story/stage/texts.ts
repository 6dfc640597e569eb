import type { MessageId } from '../../../engine/kernel/ids';
import type { Token } from '../../../engine/kernel/story';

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
  /** Whether a sentence is about no other message. Then it has an arrow even in an election. */
  readonly isSingledOut?: boolean;
}

/** Where the centre of a message is, and half its size. */
export interface Area {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}
type AreaAt = (candidate: Candidate, instant: number, hasCaption: boolean) => Area;
/** Whether the marks of a message have text, and whether a caption explains them. `way` means no text, but an arrow. */
type Text = 'none' | 'way' | 'marks' | 'caption';
export type TextOf = (id: MessageId) => Text;

/** The weight of a message that a sentence is about. If it has no room for text, it still gets an arrow. */
export const meant = 4;

/** Readers can follow only a few texts that move. */
const mostTexts = 5;
const samples = 24;

/**
 * Chooses the messages whose marks have text. It decides once for the whole flight, so that nothing flickers. At most
 * five have text at the same time, and never two that touch.
 */
export function textsFor(candidates: readonly Candidate[], areaAt: AreaAt): TextOf {
  const bursts = new Map(burstsOf(candidates).flatMap((burst) => burst.map(({ id }) => [id, burst] as const)));
  const chosen = new Map<readonly Candidate[], ReadonlyMap<MessageId, Text>>();
  return (id) => {
    const burst = bursts.get(id);
    if (burst === undefined) return 'none';
    const known = chosen.get(burst) ?? chooseIn(burst, areaAt);
    chosen.set(burst, known);
    return known.get(id) ?? 'none';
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
  const texts = new Map(chosen.map(({ id }) => [id, 'marks' as Text]));
  for (const candidate of chosen.filter(({ tokens }) => tokens[0]?.caption !== undefined)) {
    const areaWithCaption: AreaAt = (one, instant) => areaAt(one, instant, texts.get(one.id) === 'caption');
    const rivals = rivalsOf(candidate, chosen);
    // One caption explains a whole broadcast.
    if (rivals.some((rival) => texts.get(rival.id) === 'caption' && captionOf(rival) === captionOf(candidate)))
      continue;
    texts.set(candidate.id, 'caption');
    if (rivals.some((rival) => doMeet(candidate, rival, areaWithCaption))) texts.set(candidate.id, 'marks');
  }
  // With arrows to only some receivers of a broadcast, the others would seem to get nothing. An election has too many votes for that.
  const drawn = [...chosen];
  for (const one of burst.filter(({ id }) => !texts.has(id))) {
    if (one.tokens[0]?.form === 'ballot' && !one.isSingledOut) continue;
    if (one.weight < meant && !rivalsOf(one, chosen).some((other) => areAlike(one, other))) continue;
    // Under heavy traffic, dozens of messages share one way.
    if (rivalsOf(one, drawn).some((other) => areAlike(one, other) && other.to === one.to)) continue;
    texts.set(one.id, 'way');
    drawn.push(one);
  }
  return texts;
}

const captionOf = ({ tokens }: Candidate): string => JSON.stringify(tokens[0]?.caption);

/** The others that are in flight at the same time. */
const rivalsOf = (candidate: Candidate, chosen: readonly Candidate[]): readonly Candidate[] =>
  chosen.filter((rival) => rival !== candidate && rival.sentAt < candidate.at && rival.at > candidate.sentAt);

function hasRoom(candidate: Candidate, rivals: readonly Candidate[], areaAt: AreaAt): boolean {
  // The number of messages in flight is greatest when one of them starts.
  const starts = [candidate, ...rivals].map(({ sentAt }) => Math.max(sentAt, candidate.sentAt));
  const isFull = starts.some(
    (instant) => rivals.filter(({ sentAt, at }) => sentAt <= instant && at > instant).length >= mostTexts,
  );
  return !isFull && !rivals.some((rival) => doMeet(candidate, rival, areaAt));
}

function doMeet(a: Candidate, b: Candidate, areaAt: AreaAt): boolean {
  const [from, to] = [Math.max(a.sentAt, b.sentAt), Math.min(a.at, b.at)];
  // Some protocols send a broadcast one message after the other.
  const isLenient = Math.abs(a.sentAt - b.sentAt) < (to - from) / 8 && areAlike(a, b);
  for (let i = 0; i <= samples; i++) {
    const instant = from + ((to - from) * i) / samples;
    if (areTouching(areaAt(a, instant, false), areaAt(b, instant, false), isLenient)) return true;
  }
  return false;
}

const areAlike = (a: Candidate, b: Candidate): boolean => a.from === b.from && a.tokens[0]?.wave === b.tokens[0]?.wave;

/** The messages of a broadcast say the same, so they may overlap a little where they start. */
export function areTouching(a: Area, b: Area, isLenient = false): boolean {
  const height = ((a.height + b.height) / 2) * (isLenient ? 0.65 : 0.97);
  const width = ((a.width + b.width) / 2) * (isLenient ? 0.8 : 1) + 2;
  return Math.abs(a.x - b.x) < width && Math.abs(a.y - b.y) < height;
}
