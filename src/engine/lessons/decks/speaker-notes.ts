import { beginsStop } from './cut-slides';
import type { DeckFormat } from './deck-format';
import type { Conversion, DeckLine } from './deck-lines';
import { type End, endOf, type Start, startOfPrivateBlock } from './private-blocks';

interface Parted {
  readonly shown: readonly DeckLine[];
  readonly spoken: readonly DeckLine[];
}

/** Separates the speaker's notes of remark, reveal.js and Pandoc, and hidden text, from the rest of a slide. */
export function splitNotes(lines: readonly DeckLine[], format: DeckFormat, conversion: Conversion): Parted {
  const isStop = lines.slice(0, 1).some(beginsStop);
  const shown: DeckLine[] = [];
  const spoken: DeckLine[] = [];
  let end: End | null = null;
  const waiting = lines.toReversed();
  for (let each = waiting.pop(); each !== undefined; each = waiting.pop()) {
    let { text } = each;
    if (end === null) {
      const start = startOfNotes(each, format, conversion, isStop);
      // Private words in the middle of a heading or a row must not cut it in two.
      const earlier = shown.at(-1)?.line === each.line ? shown.pop()?.text : '';
      shown.push({ ...each, text: earlier + (start?.before ?? text) });
      if (start === null) continue;
      end = start.end;
      text = start.after;
    }
    const found = end(text);
    spoken.push({ ...each, text: text.slice(0, found?.index) });
    if (found === null) continue;
    waiting.push({ ...each, text: text.slice(found.index + found[0].length) });
    end = null;
  }
  return { shown, spoken };
}

function startOfNotes(
  { text, line, isCode }: DeckLine,
  { program, notesSeparator }: DeckFormat,
  { note, unmask }: Conversion,
  isStop: boolean,
): Start | null {
  if (isCode) return null;
  const untilPause = (after: string): Start => ({ before: '', after, end: (each) => /^--\s*$/.exec(each) });
  const block = startOfPrivateBlock(text);
  if (block?.condition !== undefined) note('conditional', line, block.condition);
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
