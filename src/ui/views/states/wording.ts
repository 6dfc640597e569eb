import type { Arrow, DrawnState } from '../../../engine/contract/diagram';
import type { Translate } from '../../../engine/i18n/translator';
import type { Code } from '../../../engine/kernel/code';
import { ownName, type Speaker } from '../../../engine/story/own-name';
import { textWidth } from '../../../engine/text/text-width';
import { cheapest, type Size } from './geometry';

export const nameSize = 18;
export const labelSize = 17;
export const lineHeight = 18;

/** The texts of a diagram in one language. */
export interface Wording {
  name(id: string): string;
  cause(cause: string): string;
}

/** Takes the text of the protocol, or else the common one, or else the name in the chart. Code replaces the causes that state its rule. */
export function wordingOf(t: Translate, speaker: Speaker, code?: Code): Wording {
  const text = (key: string): string => ownName(t, speaker, key, ownName(t, { catalogue: 'story' }, key));
  const cause = (key: string): string =>
    code ? t({ id: `${speaker.catalogue}.own.${code.rule}.${key}`, values: {}, defaultText: text(key) }) : text(key);
  return { name: (id) => text(`chart.${id.split('.').at(-1)}`), cause: (name) => cause(`cause.${name}`) };
}

const widthOf = (lines: readonly string[]): number =>
  Math.max(...lines.map((line) => textWidth(line, labelSize, true)));

/** Breaks a text that is wider than the limit into two even lines: at a space, or else between Chinese characters. */
export function linesOf(text: string, limit: number): readonly string[] {
  if (widthOf([text]) <= limit) return [text];
  const breaks = [...text.matchAll(text.includes(' ') ? / /g : /\p{Script=Han}/gu)];
  return cheapest([[text], ...breaks.map(({ index }) => [text.slice(0, index), text.slice(index).trim()])], widthOf);
}

/** The room for every text that an arrow can have. */
export function roomFor({ label, causes }: Arrow, wording: Wording, limit: number): Size {
  const all = [...new Set([label, ...causes.values()])].flatMap((cause) =>
    cause === null ? [] : wording.cause(cause),
  );
  const width = widthOf(all.flatMap((text) => linesOf(text, limit)));
  return { width, height: lineHeight * Math.max(...all.map((text) => linesOf(text, width).length)) };
}

/** The name of a state after that of its group. */
export const fullName = ({ id, group }: DrawnState, { name }: Wording): string =>
  group === null ? name(id) : `${name(group)} · ${name(id)}`;

export const describeArrow = ({ from, to }: Arrow, cause: string, wording: Wording): string =>
  `${wording.name(from)} → ${wording.name(to)}: ${wording.cause(cause)}`;
