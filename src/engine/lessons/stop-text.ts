import { ownValue } from '../kernel/own-value';
import { fail, succeed, type Tried, tryEach } from '../questions/mistake';
import { type Question, textsOf } from '../questions/question';
import { filled, placeholderIn, type Values } from '../questions/values';
import type { Block, Body, Phrase, StopKind } from './lesson';

/** What the reader of a stop reads, in one language. */
export interface StopText {
  readonly headline: string;
  readonly blocks: readonly Block[];
  /** The options of a prediction, or the names of the two runs of a `break`. */
  readonly choices: readonly (readonly Phrase[])[];
  /** What stands after them. That of a prediction is hidden until the reader has answered. */
  readonly afterwards: readonly Block[];
}

/** The values that are known at the first choice of the reader, and at the end of the stop. */
export interface Known {
  readonly early: Values;
  readonly late: Values;
}

/** Fills in the values of the run. The text before an answer must not use one that would give it away. */
export function stopText(kind: StopKind, { headline, blocks, place }: Body, { early, late }: Known): Tried<StopText> {
  const list = kind === 'predict' || kind === 'break' ? blocks.findIndex(({ type }) => type === 'list') : -1;
  const first = kind === 'predict' || kind === 'try' ? early : late;
  const all = tryEach(blocks, (block) =>
    withValues(block, list !== -1 && blocks.indexOf(block) > list ? late : first, place),
  );
  if (!all.ok) return all;
  const missing = missingIn(headline, first);
  if (missing !== null) return fail(place, missing, 'course.expected.value');
  const choices = all.value[list];
  return succeed({
    headline: filledText(headline, first),
    blocks: list === -1 ? all.value : all.value.slice(0, list),
    choices: choices?.type === 'list' ? choices.items : [],
    afterwards: list === -1 ? [] : all.value.slice(list + 1),
  });
}

function withValues(block: Block, values: Values, place: Body['place']): Tried<Block> {
  const fill = (phrases: readonly Phrase[]): readonly Phrase[] =>
    phrases.map((phrase) => ({ ...phrase, text: filledText(phrase.text, values) }));
  const whole =
    block.type === 'list' ? { ...block, items: block.items.map(fill) } : { ...block, phrases: fill(block.phrases) };
  const missing = phrasesIn([block]).flatMap(({ text }) => missingIn(text, values) ?? [])[0];
  return missing === undefined
    ? succeed(whole)
    : fail({ ...place, line: block.line }, missing, 'course.expected.value');
}

/** Two dollar signs stand for one. */
const piecesOf = (text: string, values: Values): readonly string[] =>
  text.split('$$').map((piece) => filled(piece, values));
const filledText = (text: string, values: Values): string => piecesOf(text, values).join('$');
const missingIn = (text: string, values: Values): string | null => placeholderIn(piecesOf(text, values).join(' '));

export const phrasesIn = (blocks: readonly Block[]): readonly Phrase[] =>
  blocks.flatMap((block) => (block.type === 'list' ? block.items.flat() : block.phrases));

/** What to say about a question, and what an interviewer asks next. */
export interface KeyPoints {
  readonly title: string;
  readonly points: readonly string[];
  readonly followUp: { readonly asks: string; readonly reply: string } | null;
  /** Where well-known notes are wrong. */
  readonly notes: string | null;
}

export function keyPointsOf(question: Question, language: string): KeyPoints {
  const inLanguage = (texts: ReturnType<typeof textsOf>): string | null =>
    texts && (ownValue(texts, language) ?? texts.en ?? null);
  const [title, asks, reply, notes = null] = ['title', 'next', 'reply', 'notes'].map((key) =>
    inLanguage(textsOf(question, key)),
  );
  const points = question.passages.flatMap(({ key, texts }) => (key === 'point' ? (inLanguage(texts) ?? []) : []));
  return { title: title ?? '', points, followUp: asks && reply ? { asks, reply } : null, notes };
}
