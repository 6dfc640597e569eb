import type { Call } from '../kernel/code';
import type { Decision } from '../kernel/decision';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Model, Plan } from './model';

/** A rule that the user can write. Its name and its signature are a released format. */
export interface WritableRule extends Decision {
  /** The type of each input, as TypeScript writes it. */
  readonly inputs: Readonly<Record<string, string>>;
  readonly returns: string;
  /** The lines of the body of the shipped function. */
  readonly body: readonly string[];
  /** An input that can occur with the shipped rule, and its answer. Numbers and clusters grow with `size`, from 1 to 12. */
  drawCase(draw: Draw, size: number): Case;
}

export type Case = readonly [input: Call['input'], answer: unknown];
/** A seeded random integer, including both ends. */
export type Draw = (low: number, high: number) => number;

/** Plain texts, without values. */
export interface RuleTexts {
  readonly question: string;
  readonly inputs: Readonly<Record<string, string>>;
  readonly returns: string;
}

/** The inputs that a shipped rule gets in an exam, with its answers. Each test lists the positions of its own. */
export interface KnownCases {
  readonly cases: readonly Case[];
  readonly tests: Readonly<Record<string, readonly number[]>>;
}

/** A short scenario with faults, after which the cluster must finish its work. */
export interface Drill {
  readonly fields: Readonly<Record<string, unknown>>;
  /** If one of these commands is impossible or waits in vain, the drill gives no verdict. */
  readonly prepares: readonly string[];
  readonly demands: readonly string[];
  /** It comes after the searches, whose findings are easier to read. */
  readonly isLast?: true;
}

/** The rules of one protocol, and the tests for all of them, in their order. */
export interface Exam<P extends ProtocolTypes = ProtocolTypes> {
  readonly model: Model<P>;
  readonly rules: readonly WritableRule[];
  /** By language, then by rule. */
  readonly texts: Readonly<Record<string, Readonly<Record<string, RuleTexts>>>>;
  readonly drills: Readonly<Record<string, Drill>>;
  readonly searches: Readonly<Record<string, Plan<P>>>;
  /** The `KnownCases` of each rule. It is a golden file. */
  readonly known: Readonly<Record<string, unknown>>;
}

/** The exam for code that knows no protocol. */
export const examOf = <P extends ProtocolTypes>(exam: Exam<P>): Exam => exam as unknown as Exam;

/** The shipped function, or one with another body. */
export const sourceOf = (rule: WritableRule, body = rule.body): string =>
  [
    `function ${rule.name}({ ${Object.keys(rule.inputs).join(', ')} }) {`,
    ...body.map((line) => `  ${line}`),
    '}\n',
  ].join('\n');
