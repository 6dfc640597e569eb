import type { Sentence } from '../kernel/sentence';

/** Everything that a chart shows. The page draws all experiments from this, and knows none of them. */
export interface ChartData {
  readonly question: Sentence;
  /** The answer, with its numbers. Null until all runs are done. */
  readonly headline: Sentence | null;
  /** Why that is so. Like the headline, it gives the answer away. */
  readonly reason: Sentence | null;
  readonly assumes: Sentence;
  readonly axis: Axis;
  /** Replaces `axis` while the answer is hidden, if that fits the dots so closely that it would give the answer away. */
  readonly hiddenAxis?: Axis;
  /** The run that the headline names as the slowest. */
  readonly slowest?: ChartDot | undefined;
  /** The heads of the columns with the labels and with the summaries of the lanes. */
  readonly labelsHead: Sentence | null;
  readonly summariesHead: Sentence;
  readonly lanes: readonly Lane[];
  /** Times in which a fault lasts, behind all lanes. */
  readonly bands: readonly Band[];
  /** Empty if no lane has dots of several tones. */
  readonly legend: readonly { readonly tone: Tone; readonly label: Sentence }[];
  /** Where the published medians come from. */
  readonly source: Sentence | null;
  /** These count runs. */
  readonly done: number;
  readonly total: number;
}

export interface Axis {
  readonly label: Sentence;
  readonly scale: 'log' | 'linear';
  readonly fromMs: number;
  readonly toMs: number;
  /** Whether it has a place after `toMs` for runs that take longer. */
  readonly hasLonger: boolean;
}

/** One line of dots. */
export interface Lane {
  readonly id: string;
  readonly label: Sentence;
  readonly dots: readonly ChartDot[];
  /** Its dots crowd around a median, so the page spreads them over the height of the lane. */
  readonly isSpread: boolean;
  /** Null without dots, and if the median is "longer". */
  readonly medianMs: number | null;
  /** It can be beyond the axis. */
  readonly publishedMs: number | null;
  /** Its median, or its count of dots. Null while it has no run. */
  readonly summary: Sentence | null;
  /** The few dots that the keyboard reaches, such as the fastest, the median and the slowest. */
  readonly landmarks: readonly { readonly name: Sentence; readonly dot: ChartDot }[];
}

export interface ChartDot {
  /** `scenarioOf` takes these three. */
  readonly row: string;
  readonly seed: number;
  readonly act: number;
  /** Its place on the axis. Null is "longer". */
  readonly ms: number | null;
  readonly tone: Tone;
  /** Its value in words: "250 ms", or "12 ms: blocked". */
  readonly text: Sentence;
}

export type Tone = 'plain' | 'good' | 'neutral' | 'blocked' | 'broken';

export interface Band {
  readonly label: Sentence;
  readonly fromMs: number;
  readonly toMs: number;
}
