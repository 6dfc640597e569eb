import { cutTo, textWidth } from './text-width';

/** A line can end after a space or a Chinese character, before a slash, and between the words of `NodeDeleted`. */
const upToBreak = /.*?(?:[ \u2e80-\uffef](?![ ，”])|.(?=\/)|[a-z](?=[A-Z])|.$)/gsu;
const upToWordEnd = /.*?(?:[ \u2e80-\uffef](?![ ，。”])|.$)/gsu;

interface Wrapping extends Readonly<Record<'room' | 'font' | 'most', number>> {
  /** Whether a name such as `PreCommit` stays in one line. */
  readonly keepsWords?: boolean;
}

/** A text in at most `most` lines. A word that is too wide and the last line lose their ends. */
export function wrap(text: string, { room, font, most, keepsWords }: Wrapping): readonly string[] {
  const lines: string[] = [];
  for (const word of most < 1 ? [] : (text.match(keepsWords ? upToWordEnd : upToBreak) ?? [])) {
    const line = lines.at(-1);
    if (line !== undefined && (lines.length >= most || textWidth(`${line}${word}`.trim(), font) <= room))
      lines[lines.length - 1] = line + word;
    else lines.push(word);
  }
  return lines.map((line) => cutTo(line.trim(), room, font));
}
