import { halfWidth } from '../../../engine/text/typed-signs';
import { type Exercise, isSentences, type Prompt, type Speech, worded } from './exercise';

export const letterOf = (place: number): string => String.fromCharCode(97 + place);

/** Turns answers that somebody has written into those of the page. A text that names no option stays as it is. */
export function answersFrom(
  { kind, prompts }: Exercise,
  written: readonly string[],
  speeches: readonly Speech[],
): readonly string[] {
  // Paper does not ask for the reason of a prediction, so a reason counts only if there is one.
  return prompts.slice(0, kind === 'server' || written.length > 1 ? undefined : 1).map((prompt, i) => {
    if (prompt.input === 'goal') return written.join('\n');
    const choices = choicesOf(prompt, speeches);
    if (prompt.input === 'order') return written.flatMap((text) => eventsIn(text, choices)).join(' ');
    const text = (written[i] ?? '').trim();
    return chosenBy(text, choices)?.name ?? text;
  });
}

interface Choice {
  readonly name: string;
  readonly letter: string;
  /** Its name, and its text in each language. */
  readonly texts: readonly string[];
}

const choicesOf = ({ options }: Prompt, speeches: readonly Speech[]): readonly Choice[] =>
  options.map(({ name, label }, place) => {
    const labels = isSentences(label)
      ? speeches.map(({ language, words }) => worded(label, language, words))
      : Object.values(label);
    return { name, letter: letterOf(place), texts: [name, ...labels] };
  });

/** An option can be its text, its letter, or both, as the sheet prints them. If the two disagree, it is none. */
function chosenBy(text: string, choices: readonly Choice[]): Choice | undefined {
  const withLetter = (letter = ''): Choice | undefined => choices.find((each) => each.letter === letter);
  const withText = (words: string): Choice | undefined => {
    const wanted = essenceOf(words);
    const [only, other] = choices.filter(({ texts }) => texts.some((each) => essenceOf(each) === wanted));
    return other === undefined && wanted !== '' ? only : undefined;
  };
  const typed = halfWidth(text).toLowerCase();
  const [, letter, rest = ''] = /^[\s"'“”‘’*-]*[([]?\s?([a-z])\s?[)\].:,](.*)$/s.exec(typed) ?? [];
  const lettered = withLetter(letter);
  const marked = essenceOf(rest) === '' || withText(rest) === lettered ? lettered : undefined;
  const exact = choices.find(({ texts }) => texts.includes(text)) ?? withLetter(text.toLowerCase());
  return exact ?? withText(text) ?? marked ?? withLetter(essenceOf(typed.replace(/^(?:option |选项|选)/, '')));
}

/** A text without case, spaces and punctuation. The signs of numbers stay, because 1.2 is not 12. */
const essenceOf = (text: string): string =>
  halfWidth(text)
    .toLowerCase()
    .replace(/(\d)\s+(?=\d)/g, '$1,')
    .replace(/(\d[.,:/-](?=\d)|-(?=\d))|[\s\p{P}`]/gu, '$1');

/** A longer text is no order of a few events, and splitting it would take long. */
const longestOrder = 5000;

/** The events of an order: their texts with arrows between them, or their letters with any sign or none. */
function eventsIn(text: string, choices: readonly Choice[]): readonly string[] {
  if (text.length > longestOrder) return [text];
  const whole = chosenBy(text.trim(), choices);
  if (whole !== undefined) return [whole.name];
  const splits = [text.split(/→|[-－]*[>＞]|[\n;；]/), text.split(/[\s,，、;；→>＞]+/), [...essenceOf(text)]];
  const parts = splits.map((split) => split.map((part) => part.trim()).filter((part) => essenceOf(part) !== ''));
  const isOrder = (split: readonly string[]): boolean =>
    split.length <= choices.length && split.every((part) => chosenBy(part, choices) !== undefined);
  const best = parts.find(isOrder) ?? parts[1] ?? [];
  return best.map((part) => chosenBy(part, choices)?.name ?? part);
}
