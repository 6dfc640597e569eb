import { beginsStop } from './cut-slides';
import type { DeckFormat } from './deck-format';
import type { Conversion, DeckLine } from './deck-lines';
import { macroDefinitions } from './macro-definitions';
import { endOf, isConditional, type Start, startOfHiddenElement, startOfPrivateBlock } from './private-blocks';

interface Parted {
  readonly shown: readonly DeckLine[];
  readonly spoken: readonly DeckLine[];
}

/** Separates the speaker's notes of remark, reveal.js and Pandoc, and hidden text, from the rest of a slide. */
export function splitNotes(lines: readonly DeckLine[], format: DeckFormat, conversion: Conversion): Parted {
  const isStop = lines.slice(0, 1).some(beginsStop);
  const shown: DeckLine[] = [];
  const spoken: DeckLine[] = [];
  const macros: DeckLine[] = [];
  let open: Start | null = null;
  const waiting = lines.toReversed();
  for (let each = waiting.pop(); each !== undefined; each = waiting.pop()) {
    let { text } = each;
    if (open === null) {
      open = startOfNotes(each, format, conversion, isStop);
      // Private words in the middle of a heading or a row must not cut it in two.
      const earlier = shown.at(-1)?.line === each.line ? shown.pop()?.text : '';
      shown.push({ ...each, text: earlier + (open?.before ?? text) });
      if (open === null) {
        for (const hidden of shown.splice(startOfHiddenElement(shown, conversion) ?? shown.length)) spoken.push(hidden);
        continue;
      }
      text = open.after;
    }
    const found = open.end(text);
    const words = { ...each, text: text.slice(0, found?.index) };
    spoken.push(words);
    if (sharesMacros(open)) macros.push(...macroDefinitions(words, conversion));
    if (found === null) continue;
    waiting.push({ ...each, text: text.slice(found.index + found[0].length) });
    open = null;
  }
  return { shown: [...shown, ...macros], spoken };
}

/** Authors often hide the macros that the formulas on their slides need. Those of notes and solutions stay private. */
const sharesMacros = ({ attributes }: Start): boolean =>
  attributes !== undefined && !/\bnotes\b/.test(attributes) && !isConditional(attributes);

function startOfNotes(
  { text, line, isCode }: DeckLine,
  { program, notesSeparator }: DeckFormat,
  { note, unmask }: Conversion,
  isStop: boolean,
): Start | null {
  if (isCode) return null;
  const untilPause = (after: string): Start => ({ before: '', after, end: (each) => /^--\s*$/.exec(each) });
  const block = startOfPrivateBlock(text);
  if (block?.attributes && isConditional(block.attributes)) note('conditional', line, block.attributes);
  if (block !== null) return block;
  // Pandoc passes it on to Beamer. Its first two signs are masked, like any escape.
  const beamer = /^\s*\uFDD0\d+\uFDD1ote(?:\[\w*\])?\{/.exec(text)?.[0];
  if (beamer !== undefined && unmask(beamer).includes('\\note'))
    return { before: '', after: text.slice(beamer.length), end: endOf(/\{|(\})/g) };
  if (notesSeparator !== null && unmask(text).toLowerCase().startsWith(notesSeparator.toLowerCase()))
    return untilPause(unmask(text).slice(notesSeparator.length));
  const [sign] = /^\?\?\?(?=\s*$)|^ {0,3}notes?:/i.exec(text) ?? [];
  // In the text of a stop, “Note:” is an ordinary word.
  if (sign === undefined || (isStop && sign !== '???' && program !== 'reveal')) return null;
  if (program === null) note('spoken', line, text);
  const isSpoken = sign === '???' ? program !== 'marp' : program === null || program === 'reveal';
  if (!isSpoken) note('projected', line, text);
  return isSpoken ? untilPause(text.slice(sign.length)) : null;
}
