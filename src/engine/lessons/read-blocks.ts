import type { Blockquote, List, PhrasingContent, RootContent } from 'mdast';
import { fail, succeed, type Tried, tryEach } from '../questions/mistake';
import type { Place } from '../scenario/problem';
import { type Block, linkKinds, type Phrase } from './lesson';

/** Finds a node of the Markdown in its file. */
export type Locate = (node: Pick<RootContent, 'position'>) => Place;

/** Reads a paragraph, a remark or a list. HTML stays text. */
export function readBlock(node: RootContent, locate: Locate): Tried<Block> {
  const { line } = locate(node);
  if (node.type === 'html')
    return succeed({ type: 'paragraph', line, phrases: [{ text: node.value, style: 'plain' }] });
  if (node.type === 'blockquote') return readRemark(node, locate);
  if (node.type === 'list') return readList(node, locate);
  if (node.type !== 'paragraph') return fail(locate(node), node.type, 'course.expected.block');
  const phrases = readPhrases(node.children, locate);
  return phrases.ok ? succeed({ type: 'paragraph', line, phrases: phrases.value }) : phrases;
}

function readRemark({ children: [first, other], position }: Blockquote, locate: Locate): Tried<Block> {
  const block = first === undefined || other !== undefined ? null : readBlock(first, locate);
  if (block?.ok === false) return block;
  return block?.value.type === 'paragraph'
    ? succeed({ ...block.value, type: 'remark' })
    : fail(locate({ position }), '', 'course.expected.remark');
}

function readList(list: List, locate: Locate): Tried<Block> {
  const items = tryEach(list.children, (item) => {
    const [first, other] = item.children;
    if (first?.type === 'html' && other === undefined) return readPhrases([first], locate);
    return first?.type === 'paragraph' && other === undefined
      ? readPhrases(first.children, locate)
      : fail(locate(other ?? item), other?.type ?? '', 'course.expected.item');
  });
  return items.ok ? succeed({ type: 'list', line: locate(list).line, items: items.value }) : items;
}

export function readPhrases(
  nodes: readonly PhrasingContent[],
  locate: Locate,
  around: Omit<Phrase, 'text'> = { style: 'plain' },
): Tried<readonly Phrase[]> {
  const phrases = tryEach(nodes, (node): Tried<readonly Phrase[]> => {
    switch (node.type) {
      case 'text':
      case 'html':
        return succeed([{ ...around, text: inOneLine(node.value) }]);
      case 'break':
        return succeed([{ ...around, text: ' ' }]);
      case 'inlineCode':
        return succeed([{ ...around, style: 'code', text: node.value }]);
      case 'emphasis':
      case 'strong':
        return readPhrases(node.children, locate, { ...around, style: node.type });
      case 'link': {
        const kind = linkKinds.find((each) => node.url.startsWith(`${each}:`));
        if (kind === undefined) return fail(locate(node), node.url, `course.expected.link ${linkKinds.join(', ')}`);
        return readPhrases(node.children, locate, { ...around, link: { kind, id: node.url.slice(kind.length + 1) } });
      }
      default:
        return fail(locate(node), node.type, 'course.expected.phrase');
    }
  });
  return phrases.ok ? succeed(phrases.value.flat()) : phrases;
}

/** Chinese has no space where a line was wrapped. */
const inOneLine = (text: string): string =>
  text.replace(/([\p{Script=Han}，。？！：；、）])\n(?=\p{Script=Han})/gu, '$1').replaceAll('\n', ' ');
