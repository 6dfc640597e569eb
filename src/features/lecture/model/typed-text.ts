import { type Block, type Phrase, plainText } from '../../../engine/lessons/lesson';

// The fields of the editor hold plain text. It keeps its spaces while the user types, and never becomes markup.

export const phrasesOf = (text: string): readonly Phrase[] => (text === '' ? [] : [{ text, style: 'plain' }]);

const isRemark = ({ type }: Block): boolean => type === 'remark';

export const remarkIn = (blocks: readonly Block[]): string => linesIn(blocks.filter(isRemark)).join(' ');

export const withRemark = (blocks: readonly Block[], text: string): readonly Block[] => [
  { type: 'remark', line: 0, phrases: phrasesOf(text) },
  ...blocks.filter((block) => !isRemark(block)),
];

/** One line for each paragraph. An item of a list begins with a hyphen. */
export const notesIn = (blocks: readonly Block[]): string =>
  linesIn(blocks.filter((block) => !isRemark(block))).join('\n');

const linesIn = (blocks: readonly Block[]): readonly string[] =>
  blocks.flatMap((block) =>
    block.type === 'list' ? block.items.map((item) => `- ${plainText(item)}`) : plainText(block.phrases),
  );

/** Lines that have not changed keep their emphasis and links. Before the options of a stop, a list would be taken for them. */
export function withNotes(blocks: readonly Block[], text: string, hasLists: boolean): readonly Block[] {
  const known = blocks.flatMap((block) => (block.type === 'list' ? block.items : [block.phrases]));
  const phrasesFor = (line: string): readonly Phrase[] =>
    known.find((each) => plainText(each) === line) ?? phrasesOf(line);
  const typed: Block[] = [];
  for (const [i, line] of text.split('\n').entries()) {
    const before = typed.at(-1);
    if (!hasLists || !line.startsWith('- ')) typed.push({ type: 'paragraph', line: i + 1, phrases: phrasesFor(line) });
    else if (before?.type === 'list')
      typed[typed.length - 1] = { ...before, items: [...before.items, phrasesFor(line.slice(2))] };
    else typed.push({ type: 'list', line: i + 1, items: [phrasesFor(line.slice(2))] });
  }
  return [...blocks.filter(isRemark), ...typed];
}
