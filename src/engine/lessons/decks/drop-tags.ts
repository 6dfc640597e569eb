import { type Conversion, type DeckLine, isItem } from './deck-lines';
import { attributeOf, blockTags, knownTags, tagPattern } from './known-tags';

/** Stands for `<br>` until the line is cut. No line contains it otherwise. */
const lineBreak = '\r';

/** Replaces the known tags of a slide with Markdown that means the same, or with nothing. */
export function dropTags(source: readonly DeckLine[], conversion: Conversion): readonly DeckLine[] {
  const lines = source.map((each) => ({ ...each, text: convertPairs(each.text) }));
  const known = knownTags(lines);
  const lists: string[] = [];
  let isTable = false;
  const converted = lines.flatMap(({ text, line }, i) => {
    isTable = text.includes('|') && (isTable || /^[\s|:-]{3,}$/.test(lines[i + 1]?.text ?? ''));
    if (known[i]?.size === 0) return { text, line };
    const isOneLine = isTable || /^\s*#+\s|<h[1-6][\s>]/.test(text);
    const isInside = isTable || isItem(text) || /^\s*[#>]/.test(text);
    const words = text.replace(tagPattern, (tag, slash: string, written: string, attributes: string, at: number) => {
      if (!known[i]?.has(at)) return tag;
      const name = written.toLowerCase();
      if (name === 'br') return isOneLine ? ' ' : lineBreak;
      if (name === 'img') return slash ? '' : conversion.mask(pictureOf(attributes));
      if (blockTags.test(name) || attributes !== '' || name.startsWith('v-')) conversion.note('layout', line, tag);
      if (!blockTags.test(name)) return '';
      return isInside ? ' ' : blockSign(slash + name, lists, conversion);
    });
    return cutLine(words, text).map((row) => ({ text: row, line }));
  });
  return joinSigns(converted, conversion);
}

/** `lists` has the signs of the open lists. */
function blockSign(name: string, lists: string[], { mask }: Conversion): string {
  if (name === 'ul' || name === 'ol') lists.push(name === 'ul' ? '-  ' : '1. ');
  if (name === '/ul' || name === '/ol') lists.pop();
  if (name === 'li') return `\n${mask('   '.repeat(lists.slice(1, deepestList).length) + (lists.at(-1) ?? '- '))}`;
  // A higher level would end a stop.
  return /^h\d$/.test(name) ? `\n${mask(`${'#'.repeat(Math.max(3, Number(name[1])))} `)}` : '\n\n';
}

const deepestList = 8;

/** In HTML, the words of a heading or an item can begin on a later line than its tag. */
function joinSigns(lines: readonly DeckLine[], { unmask }: Conversion): readonly DeckLine[] {
  let sign = '';
  return lines.flatMap(({ text, line }) => {
    const isSign = unmask(text) !== text && /^ *(?:#+|-|1\.) +$/.test(unmask(text));
    if (isSign) sign = text;
    if (isSign || (sign !== '' && text.trim() === '')) return [];
    const joined = sign === '' ? text : sign + text.trimStart();
    sign = '';
    return { text: joined, line };
  });
}

/** Two spaces end a line in Markdown. The next line stays in the item or quote of the `original`. */
function cutLine(words: string, original: string): readonly string[] {
  const indent = /^\s{0,40}/.exec(original)?.[0] ?? '';
  const inside = (/^[\s>]{0,40}(?:(?:[-+*]|\d{1,9}[.)]) )?/.exec(original)?.[0] ?? '').replace(/[^\s>]/g, ' ');
  return words.split('\n').flatMap((block) => {
    const parts = block.split(lineBreak).map((part, i, { length }) => part.trimStart() + (i < length - 1 ? '  ' : ''));
    const rows = parts.filter((part) => part.trim() !== '');
    return rows.length === 0 ? '' : rows.map((row, i) => (i === 0 ? indent : inside) + row);
  });
}

const pictureOf = (attributes: string): string =>
  `![${attributeOf(attributes, 'alt').replace(/[[\]\\]/g, '\\$&')}](<${attributeOf(attributes, 'src')}>)`;

const emphasis: Readonly<Record<string, string>> = {
  b: '**',
  strong: '**',
  i: '*',
  em: '*',
  s: '~~',
  del: '~~',
  strike: '~~',
};

/** The tags that change what their words mean: `2<sup>n</sup>` is not “2n”. */
const convertPairs = (text: string): string =>
  text.replace(
    /<(a|b|strong|i|em|s|del|strike|sub|sup)(\s[^<>]*)?>([^<]+)<\/\1>/g,
    (pair, name: string, attributes: string | undefined, words: string, at: number) => {
      const address = attributeOf(attributes ?? '', 'href');
      if (name === 'a') return /^https?:/.test(address) ? `[${words}](<${address}>)` : words;
      if (name === 'sub' || name === 'sup')
        return /[^\s>]/.test(text[at - 1] ?? '') ? scriptOf(words, name === 'sup') : words;
      // Markdown would show its signs beside punctuation, or beside other signs.
      const isSafe =
        /^[\p{L}\d](?:[^*]*[\p{L}\d])?$/u.test(words) &&
        !/^.?\*|^.<[^/]/.test((text[at - 1] ?? ' ') + text.slice(at + pair.length, at + pair.length + 2));
      return isSafe || emphasis[name] === '~~' ? `${emphasis[name]}${words.trim()}${emphasis[name]}` : words;
    },
  );

function scriptOf(words: string, isRaised: boolean): string {
  if (/^\d+$/.test(words))
    return words.replace(/\d/g, (digit) => (isRaised ? '⁰¹²³⁴⁵⁶⁷⁸⁹' : '₀₁₂₃₄₅₆₇₈₉').charAt(Number(digit)));
  if (/^(?:st|nd|rd|th|\[.*)$/.test(words)) return words;
  return (isRaised ? '^' : '\\_') + (/^\w+$/.test(words) ? words : `(${words})`);
}
