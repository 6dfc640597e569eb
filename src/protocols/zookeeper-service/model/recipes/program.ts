import { oncePer } from '../../../../engine/kernel/once-per';
import { readTime } from '../../../../engine/text/read-quantity';
import { meant, type Words } from '../../../shared/words';
import type { ClientEvent } from '../client/state';
import { readCommand, verbNames } from '../shell/commands';
import type { ServiceResult } from '../state';
import { recipeLimits } from './limits';
import { functionNames, type Value } from './values';

/** One line of a recipe. `docs/reference/zookeeper-recipes.md` describes the language. */
export type Line =
  | { readonly type: 'nothing' | 'end' }
  | { readonly type: 'label'; readonly name: string }
  | { readonly type: 'takes'; readonly parameters: readonly (readonly [name: string, otherwise: string])[] }
  | { readonly type: 'command' | 'function'; readonly into: string | null; readonly words: Words }
  /** Without a test it always jumps. */
  | { readonly type: 'goto'; readonly label: string; readonly test: Words; readonly when: boolean }
  | { readonly type: 'onExpired'; readonly label: string }
  | { readonly type: 'wait' | 'sleep' | 'show' | 'hold'; readonly words: Words };

/** A recipe while a client runs it. */
export interface Running {
  readonly name: string;
  readonly text: readonly string[];
  /** The position of its current line. */
  readonly at: number;
  readonly variables: Readonly<Record<string, Value>>;
  readonly waitsFor: 'nothing' | 'answer' | 'connection' | 'event' | 'time' | 'release' | 'end';
  /** The result of the command of this line, once it has come. */
  readonly result: ServiceResult | null;
  /** Whether the answer to an earlier attempt of this line was lost. */
  readonly isRetry: boolean;
  /** The events that no `wait` has taken yet. */
  readonly events: readonly ClientEvent[];
  /** What it believes it has. */
  readonly holds: { readonly kind: HoldKind; readonly name: string } | null;
  readonly shows: { readonly key: string; readonly value: string } | null;
  /** What this recipe and the earlier ones of its client have used of `recipeLimits`. */
  readonly used: { readonly lines: number; readonly characters: number };
}

/** Only a shared lock can have several holders. */
export const holdKinds = ['lock', 'shared', 'master', 'task'] as const;
export type HoldKind = (typeof holdKinds)[number];

export const comparisons = ['==', '!=', '<', '<=', '>', '>='];

/** A mistake in a recipe. `line` counts from 0. */
export interface Mistake {
  readonly line: number;
  readonly found: string;
  readonly expected: string;
}

type Fault = Omit<Mistake, 'line'>;
const fault = (found: string | undefined, expected: string): Fault => ({ found: found ?? '', expected });
const own = (name: string): string => `zookeeper.scenario.program.${name}`;

/** Splits a line at spaces outside of quotes, up to a comment. */
const wordsOf = (line: string): Words =>
  (withoutComment(line).match(/"[^"]*"|\S+/g) ?? []).map((word) => word.replace(/^"(.*)"$/, '$1'));

/** A `#` is in quotes if an odd number of them follows. */
function withoutComment(line: string): string {
  let later = line.split('"').length - 1;
  for (const { 0: sign, index } of line.matchAll(/"|(?:^|\s)#/g)) {
    if (sign === '"') later--;
    else if (later % 2 === 0) return line.slice(0, index);
  }
  return line;
}

/** A recipe waits at most a day. */
const waits = { to: 24 * 3600 * 1_000_000 };

/**
 * In microseconds. A recipe takes only the plain spelling, such as `1.5s`. The text can come from a variable, and in stored runs
 * any other text has meant that there is no time.
 */
export const readWait = (text: string): number | null =>
  /^-?\d{1,10}(?:\.\d{1,3})? ?(?:us|ms|s|min)$/.test(text) ? readTime(text, waits) : null;

const isKnown = (word: string): boolean => !word.includes('$');
const keywords = ['takes', 'goto', 'if', 'unless', 'on', 'wait', 'sleep', 'show', 'hold', 'end'];
/** These would end or replace the recipe itself. */
const forbidden = ['recipe', 'release', 'connect', 'reconnect', 'updateServerList'];

function readLine(text: string): Line | Fault {
  const words = withWholeSpan(wordsOf(text));
  const [first, ...rest] = words;
  if (first === undefined) return { type: 'nothing' };
  if (/^\w+:$/.test(first))
    return rest.length > 0 ? fault(rest[0], 'scenario.endOfLine') : { type: 'label', name: first.slice(0, -1) };
  if (rest[0] === '=')
    return /^[a-z]\w*$/i.test(first) ? readAction(first, rest.slice(1)) : fault(first, own('variable'));
  switch (first) {
    case 'takes': {
      const wrong = rest.find((word) => !/^[a-z]\w*=/i.test(word));
      const parameters = rest.map(
        (word) => [word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1)] as const,
      );
      return wrong === undefined ? { type: 'takes', parameters } : fault(wrong, own('parameter'));
    }
    case 'goto':
    case 'if':
    case 'unless':
      return readJump(words);
    case 'on':
      return rest.length === 3 && rest[0] === 'expired' && rest[1] === 'goto'
        ? { type: 'onExpired', label: rest[2] ?? '' }
        : fault(text.trim(), own('onExpired'));
    case 'wait':
    case 'sleep':
      return spanFault(rest, first === 'sleep') ?? { type: first, words: rest };
    case 'hold':
      if (meant(holdKinds, rest[0]) === undefined) return fault(rest[0], `scenario.oneOf ${holdKinds.join(', ')}`);
      return rest.length < 2
        ? fault('', 'zookeeper.scenario.path')
        : (spanFault(rest.slice(2), false) ?? { type: first, words: rest });
    case 'show':
      return rest.length === 0 ? fault('', 'scenario.text') : { type: first, words: rest };
    case 'end':
      return rest.length > 0 ? fault(rest[0], 'scenario.endOfLine') : { type: first };
    default:
      return readAction(null, words);
  }
}

/** `sleep 5 s` means `sleep 5s`. */
function withWholeSpan(words: Words): Words {
  const start = words[0] === 'hold' ? 3 : 1;
  const span = words.slice(start).join('');
  const isSplit = ['wait', 'sleep', 'hold'].includes(words[0] ?? '') && words.length === start + 2;
  return isSplit && /^[a-z]+$/.test(words.at(-1) ?? '') && readWait(span) !== null
    ? [...words.slice(0, start), span]
    : words;
}

function spanFault([span, more]: Words, isNeeded: boolean): Fault | null {
  if (span === undefined ? isNeeded : isKnown(span) && readWait(span) === null) return fault(span, 'scenario.span');
  return more === undefined ? null : fault(more, 'scenario.endOfLine');
}

function readJump(words: Words): Line | Fault {
  const test = words.slice(1, -2);
  const isTest = test.length === 1 || (test.length === 3 && comparisons.includes(test[1] ?? ''));
  const isRight = words.at(-2) === 'goto' && (words[0] === 'goto' ? words.length === 2 : isTest);
  return isRight
    ? { type: 'goto', label: words.at(-1) ?? '', test, when: words[0] !== 'unless' }
    : fault(words.join(' '), own('jump'));
}

function readAction(into: string | null, words: Words): Line | Fault {
  const [verb = ''] = words;
  if (into !== null && functionNames.includes(verb)) return { type: 'function', into, words };
  const verbs = verbNames.filter((name) => !forbidden.includes(name));
  if (meant(verbs, verb) === undefined)
    return fault(verb, `scenario.oneOf ${[...(into === null ? keywords : functionNames), ...verbs].join(', ')}`);
  const read = readCommand(words);
  // What a variable contains is not known yet.
  return read.ok || !isKnown(words[read.word] ?? '')
    ? { type: 'command', into, words }
    : fault(words[read.word], read.expected);
}

/** The variables that every recipe has. */
const given = ['self', 'error', 'event', 'where'];
export const variablePattern = /\$(?:\{(\w+)\}|(\w+))/g;

/** The lines of a recipe, or its first mistake. */
export const readProgram = oncePer((text: readonly string[]): readonly Line[] | Mistake => {
  const extra = text[recipeLimits.length];
  if (extra !== undefined)
    return { line: recipeLimits.length, found: '', expected: `${own('length')} ${recipeLimits.length}` };
  const lines: Line[] = [];
  for (const [line, each] of text.entries()) {
    const read = readLine(each);
    if ('expected' in read) return { line, ...read };
    lines.push(read);
  }
  const labels = lines.flatMap((line) => (line.type === 'label' ? line.name : []));
  const variables = new Set([
    ...given,
    ...lines.flatMap((line) =>
      'into' in line ? (line.into ?? []) : line.type === 'takes' ? line.parameters.map(([name]) => name) : [],
    ),
  ]);
  for (const [line, read] of lines.entries()) {
    if ('label' in read && !labels.includes(read.label)) return { line, found: read.label, expected: own('label') };
    const used = [
      ...('words' in read ? read.words : 'test' in read ? read.test : []).join(' ').matchAll(variablePattern),
    ];
    const unknown = used.find(([, braced, plain]) => !variables.has(braced ?? plain ?? ''));
    if (unknown !== undefined)
      return {
        line,
        found: unknown[0],
        expected: `scenario.oneOf ${[...variables].map((name) => `$${name}`).join(', ')}`,
      };
  }
  return lines;
});

export function linesOf(text: readonly string[]): readonly Line[] {
  const read = readProgram(text);
  return 'expected' in read ? [] : read;
}

export const parametersOf = (text: readonly string[]) =>
  linesOf(text).flatMap((line) => (line.type === 'takes' ? line.parameters : []));
