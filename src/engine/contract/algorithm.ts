import type { ChartMove } from '../kernel/chart-moves';
import type { Instant, ProcessId } from '../kernel/ids';
import type { Effect, ProcessEvent, Protocol, ProtocolTypes, RuleId } from '../kernel/protocol';
import type { Sentence } from '../kernel/sentence';
import type { Process, Setup } from '../kernel/world';
import type { Claim, Past } from './story';

/** A protocol as pseudo-code. It decides nothing: each line only reads from a step whether it has run, and with which values. */
export interface Algorithm<P extends ProtocolTypes = ProtocolTypes> {
  /** The namespace of its texts. The ids of handlers and lines are keys in it. */
  readonly catalogue: string;
  /** In the order in which a page lists them. A step shows the handlers of its event first. */
  readonly handlers: readonly Handler<P>[];
  /** If it covers only a part of what the processes do: the key of the text for a step without a handler. */
  readonly leavesOut?: string;
  /**
   * For a kind of claim, the ids of the lines that it is about. Only a claim that is said later than its decision needs this,
   * such as a vote that first goes to disk.
   */
  readonly linesOfClaims?: Readonly<Record<string, readonly string[]>>;
  /** The same for a claim that something has not happened: the ids of the conditions that prevent it. */
  readonly obstaclesOfClaims?: Readonly<Record<string, readonly string[]>>;
  /** False if a step is about another slot, ballot or server than the claim. One write can hold several steps that run the same line. */
  fitsClaim?(claim: Claim, step: Handling<P>): boolean;
  /** The program to show for the last step of a run, if no handler has that step. */
  programAt?(past: Past<P>): Program | null;
  /** What a process knows, by the names of the paper. */
  variables(state: P['state'], setup: Setup<P>): Variables;
  /** The four to six that its card shows. A process that is down has only those on its disk. */
  cardVariables?(process: Process<P>, setup: Setup<P>): Variables;
}

export type Variables = Readonly<Record<string, Value>>;

/** A text that a process runs line by line, such as a recipe. A user can have written it. */
export interface Program {
  readonly process: ProcessId;
  readonly title: Sentence;
  readonly lines: readonly string[];
  /** The position of the current line. */
  readonly at: number;
  /** What the process does there. */
  readonly status: Sentence;
  readonly variables: readonly { readonly name: string; readonly value: string; readonly isUsed: boolean }[];
}

export type Value = string | number | Sentence;

/** One step, as its process sees it. */
export interface Handling<P extends ProtocolTypes = ProtocolTypes> {
  readonly protocol: Protocol<P>;
  readonly setup: Setup<P>;
  readonly self: ProcessId;
  readonly kind: P['kind'];
  readonly at: Instant;
  /** Null if the process starts. Then `before` is the same as `after`. */
  readonly event: ProcessEvent<P> | null;
  readonly before: P['state'];
  readonly after: P['state'];
  readonly effects: readonly Effect<P>[];
  /** The transitions of its charts, with their actions. */
  moves(): readonly ChartMove<unknown, Effect<P>>[];
}

interface Part<P extends ProtocolTypes> {
  /** The key of its text. */
  readonly id: string;
  /** Whether a setup has this part. By default, all have it. */
  isIn?(setup: Setup<P>): boolean;
}

/** Its text follows the name of a process: "on AppendEntries". */
export interface Handler<P extends ProtocolTypes = ProtocolTypes> extends Part<P> {
  /** The key of the heading under which a page lists it: a role or a phase. */
  readonly group: string;
  readonly source: Value;
  /** Its events, as the charts name them, or `start`. A handler without any belongs to each step in which a line of it takes effect. */
  readonly on?: readonly string[];
  /** Restricts it to some processes or states. */
  when?(step: Handling<P>): boolean;
  /** The whole algorithm lists it only in runs with such a request. */
  isFor?(request: P['request']): boolean;
  readonly lines: readonly Line<P>[];
}

export interface Line<P extends ProtocolTypes = ProtocolTypes> extends Part<P> {
  /** The rules that it stands for. If one is off, the line is struck out, or only the part of its text ~between tildes~. */
  readonly rules?: readonly RuleId[];
  /** Whether a setting turns it off, although its source has it. Then it is struck out, and never runs. */
  isOff?(setup: Setup<P>): boolean;
  /** The rule that the user can write in its place. Then the protocol's text `own.RULE.line` and the function replace it. */
  readonly writable?: string;
  /** The user's function for this rule does its work too, so a run with that function does not have the line. */
  readonly partOf?: string;
  /** The fields and variables that light up with it. */
  readonly uses?: readonly string[];
  /** If it is more exact than that of the handler. Below the handler's own source, its text gets the value `isBrief`. */
  readonly source?: Value;
  /** If it takes effect, the rest of the handler does not run. */
  readonly ends?: true;
  /** Indented lines. They run only if this one takes effect. */
  readonly body?: readonly Line<P>[];
  /** False if the step has not run it, and true if there is no more to say. */
  ran(step: Handling<P>): Outcome | boolean;
}

export interface Outcome {
  readonly value?: Value;
  /** The answer, if the line is a condition. A line that has run takes effect unless this is false. */
  readonly holds?: boolean;
  /** The line has found nothing to do, so it takes no effect either. */
  readonly isIdle?: true;
  /** The last line with this mark is lit. Without one, it is the last condition that holds, or else the last line that takes effect. */
  readonly decides?: boolean;
}

/** Hides the types of a protocol from the views. */
export const algorithmOf = <P extends ProtocolTypes>(algorithm: Algorithm<P>): Algorithm =>
  algorithm as unknown as Algorithm;
