import type { Instant } from '../../../engine/kernel/ids';
import { slice } from '../../../engine/kernel/vector';
import { lengthOf, type Reading, secondAt } from '../../../engine/story/reading';
import type { Telling } from '../../../engine/story/telling';

type Span = Reading['squeezed'][number];
interface Read {
  readonly telling: Pick<Telling, 'scenes'>;
  readonly reading: Reading;
}

/** Seconds to notice a sentence that the other run has already said. */
const glance = 1;

/**
 * The clock of somebody who reads two runs at once. Each new sentence lasts as long as it takes to read it, no matter which run
 * says it. So the same instant has the same place on both time lines, and time passes quickly if neither run says anything new.
 */
export function jointReading(a: Read, b: Read): Reading {
  if (known?.a !== a || known.b !== b) known = { a, b, joint: joined(a, b) };
  return known.joint;
}

/** In a longer run, one message would be too narrow to see on an even scale. */
const mostEvenDelays = 20;

/**
 * A scale on which every millisecond has the same width, so that a slower run also looks slower. It counts as one second, so
 * the time line never narrows a part of it. Null if the run is too long for that.
 */
export function evenReading({ instants }: Reading, latency: number): Reading | null {
  const [from, to] = [instants[0], instants.at(-1)];
  if (from === undefined || to === undefined || from === to || to - from > mostEvenDelays * latency) return null;
  return { seconds: [0, 1], instants: [from, to], squeezed: [] };
}

/** Every frame asks for it. */
let known: { readonly a: Read; readonly b: Read; readonly joint: Reading } | null = null;

function joined(a: Read, b: Read): Reading {
  const [ours, theirs] = [a.reading, b.reading];
  const instants = [...new Set([...ours.instants, ...theirs.instants])].sort((one, other) => one - other);
  const toRead = secondsToRead(a, b);
  // Between two sentences, time passes evenly for readers of either run.
  const spent = instants.map((when) => secondAt(ours, when) + secondAt(theirs, when));
  const starts = [...instants.keys()].filter((i) => toRead.has(instants[i] as Instant));
  const seconds: number[] = instants.map(() => 0);
  for (const [part, start] of starts.entries()) {
    const end = starts[part + 1] ?? instants.length - 1;
    const [from = 0, to = 0, before = 0] = [spent[start], spent[end], seconds[start]];
    const whole = toRead.get(instants[start] as Instant) ?? 0;
    for (let i = start + 1; i <= end; i++)
      seconds[i] = before + (to === from ? 0 : (whole * ((spent[i] ?? 0) - from)) / (to - from));
  }
  return { seconds, instants, squeezed: overlaps(idleIn(ours), idleIn(theirs)) };
}

/** The instants at which a run says something, and how long it takes to read what is new there. */
function secondsToRead(...runs: readonly [Read, Read]): ReadonlyMap<Instant, number> {
  const said = runs.map(() => new Set<string>());
  const toRead = new Map<Instant, number>();
  const all = runs.flatMap(({ telling, reading }, run) => {
    const scenes = [...slice(telling.scenes)];
    return scenes.map(({ at, claim: { says, because } }, i) => {
      const next = scenes[i + 1];
      const until = next === undefined ? lengthOf(reading) : secondAt(reading, next.at);
      return { run, at, text: JSON.stringify([says, because]), seconds: until - secondAt(reading, at) };
    });
  });
  for (const { run, at, text, seconds } of all.sort((one, other) => one.at - other.at)) {
    const isKnown = said[1 - run]?.has(text) === true;
    toRead.set(at, Math.max(glance, (toRead.get(at) ?? 0) + (isKnown ? 0 : seconds)));
    said[run]?.add(text);
  }
  return toRead;
}

/** After its end, a run is idle. */
const idleIn = ({ squeezed, instants }: Reading): readonly Span[] => [
  ...squeezed,
  { from: instants.at(-1) as Instant, to: Number.POSITIVE_INFINITY as Instant },
];

const overlaps = (spans: readonly Span[], others: readonly Span[]): readonly Span[] =>
  spans.flatMap((span) =>
    others.flatMap((other) => {
      const [from, to] = [Math.max(span.from, other.from), Math.min(span.to, other.to)] as [Instant, Instant];
      return from < to && Number.isFinite(to) ? [{ from, to }] : [];
    }),
  );
