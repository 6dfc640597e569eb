import type { Sentence } from '../kernel/sentence';
import { durationText } from '../text/duration-text';
import type { Axis, ChartDot, Lane, Tone } from './chart-data';
import { type Outcome, type OutcomeDot, type RowResult, say } from './experiment';

/** Rounded like the outage that Play shows, so that a dot and its run have the same number. */
export const timeText = (ms: number | null, limitMs: number): Sentence =>
  say(ms === null ? 'over' : 'time', { time: durationText((ms ?? limitMs) * 1000) });

/** A run that has passed its limit counts as the longest. Of two runs in the middle, the longer one is the median. */
export function timedLane({ row, runs }: RowResult, limitMs: number): Lane {
  const dots = runs
    .flatMap((run) => run.dots)
    .flatMap((dot): ChartDot[] =>
      'ms' in dot ? [{ ...dot, row: row.id, tone: 'plain', text: timeText(dot.ms, limitMs) }] : [],
    );
  const sorted = dots.toSorted((a, b) => (a.ms ?? Number.MAX_VALUE) - (b.ms ?? Number.MAX_VALUE));
  const median = sorted[Math.floor(sorted.length / 2)];
  const landmarks = Object.entries({ fastest: sorted[0], median, slowest: sorted.at(-1) }).flatMap(([name, dot]) =>
    dot === undefined ? [] : { name: say(name), dot },
  );
  const [medianMs, summary] = [median?.ms ?? null, median?.text ?? null];
  return { id: row.id, label: row.label, dots, isSpread: true, medianMs, publishedMs: null, summary, landmarks };
}

/** The summaries of these lanes, by the names that a headline has for them. Null if one has no run yet. */
export function summariesOf(
  lanes: readonly Lane[],
  ids: Readonly<Record<string, string>>,
): Required<Sentence>['parts'] | null {
  const found = Object.entries(ids).flatMap(([name, id]) => {
    const summary = lanes.find((lane) => lane.id === id)?.summary;
    return summary ? [[name, summary] as const] : [];
  });
  return found.length === Object.keys(ids).length ? Object.fromEntries(found) : null;
}

/** It begins at the power of ten below the fastest dot, but at `fromMs` at the latest. */
export function outageAxis(lanes: readonly Lane[], fromMs: number, limitMs: number): Axis {
  const fastest = Math.min(...lanes.map(({ landmarks }) => landmarks[0]?.dot.ms ?? fromMs));
  const first = [100, 10, 1, 0.1].find((ms) => ms <= Math.min(fromMs, fastest)) ?? 0.001;
  return { label: say('axis.outage'), scale: 'log', fromMs: first, toMs: limitMs, hasLonger: true };
}

/** If the slowest run takes more times as long as the fastest, a linear axis would crowd most dots. */
const widestRatio = 20;

/** A linear axis between the round times next to the dots. Null if they need the logarithmic one. */
export function fittedAxis(lanes: readonly Lane[]): Axis | null {
  const times = lanes.flatMap(({ landmarks }) => landmarks.map(({ dot }) => dot.ms ?? Number.POSITIVE_INFINITY));
  const [fastest, slowest] = [Math.min(...times), Math.max(...times)];
  if (times.length === 0 || !(slowest < widestRatio * fastest)) return null;
  const step = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000].find((ms) => 5 * ms >= slowest - fastest) ?? 5000;
  const [fromMs, toMs] = [step * Math.floor(fastest / step), step * (Math.floor(slowest / step) + 1)];
  return { label: say('axis.outage'), scale: 'linear', fromMs, toMs, hasLonger: false };
}

export const toneOf: Readonly<Record<Outcome, Tone>> = {
  tookEffect: 'good',
  dropped: 'neutral',
  blocked: 'blocked',
  inconsistent: 'broken',
  undecided: 'plain',
  ok: 'good',
  okButLost: 'broken',
  refused: 'neutral',
  refusedButTookEffect: 'broken',
  noAnswerTookEffect: 'plain',
  noAnswerDropped: 'neutral',
};

export const outcomeText = (outcome: Outcome): Sentence => say(`outcome.${outcome}`);

/** In the order of time. */
export const outcomeDots = (runs: RowResult['runs']): readonly OutcomeDot[] =>
  runs.flatMap(({ dots }) => dots.filter((dot) => 'outcome' in dot)).toSorted((a, b) => a.atMs - b.atMs);

export const chartDotOf = (row: string, { seed, act, atMs, outcome }: OutcomeDot): ChartDot => ({
  row,
  seed,
  act,
  ms: atMs,
  tone: toneOf[outcome],
  text: say('outcomeAt', { time: durationText(atMs * 1000) }, { outcome: outcomeText(outcome) }),
});
