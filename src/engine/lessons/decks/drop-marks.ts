import type { DeckFormat } from './deck-format';
import type { Conversion, DeckLine } from './deck-lines';

/** Slidev's slots, Pandoc's blocks, pauses, and the spacing of Beamer. */
const markLine =
  /^(?::: ?[\w-]+ ?::|:{3,} *(?:[\w-]+ *)?(?:\{[^{}]*\} *)?(?: :+)?|--|\. \. \.|\\(?:pause|centering|newpage|vfill|(?:big|med|small)skip|tiny|small|[lL]arge|(?:normal|footnote|script)size|[vh]space\*?\{[^{}]*\}))$/;

/** Braces, and the brackets of a span before them. */
const braces = /(?:\[([^[\]]*)\])?\{:?([^{}]+)\}/g;

/** A class, an id or a known attribute. A set such as `{a, b}` or `{x=1}` has none. */
const attribute =
  /^(?:[.#][a-z][\w:/.%-]*|(?:style|class|width|height|align|color|target|transition|auto-animate|(?:data|fig|background)[\w-]*)=.*|v-click.*)$/i;

const pictureOption =
  /^(?:bg|fit|contain|cover|auto|vertical|center|(?:left|right|w|h|width|height|opacity|blur|brightness)(?::.+)?|\d+%)$/;

/** Drops the marks of layout that are no tags, and keeps their words. */
export function dropMarks(
  lines: readonly DeckLine[],
  { program }: DeckFormat,
  { note, unmask }: Conversion,
): readonly DeckLine[] {
  const brackets: boolean[] = [];
  return lines.map((each) => {
    if (each.isCode) return each;
    const plain = withoutPictureOptions(withoutAttributes(each.text));
    const words =
      program === 'remark' || program === null ? withoutClasses(plain, brackets, program === 'remark') : plain;
    const isMark = markLine.test(unmask(each.text).trim().replace(/\s+/g, ' '));
    const text = isMark ? '' : words.replace(/^:{3,} *\w+ /, '');
    if (text !== each.text) note('layout', each.line, each.text);
    return { ...each, text };
  });
}

const withoutAttributes = (text: string): string =>
  text.replace(braces, (whole, words: string | undefined, inner: string) => {
    const parts = inner
      .replace(/"[^"]*"|'[^']*'/g, '')
      .trim()
      .split(/\s+/);
    const isMark =
      parts.some((part) => attribute.test(part)) &&
      parts.every((part) => attribute.test(part) || /^[\w-]+=/.test(part));
    return isMark ? (words ?? '') : whole;
  });

/** Marp writes the size and the place of a picture into its description. */
const withoutPictureOptions = (text: string): string =>
  text.replace(/!\[([^[\]]*)\]/g, (whole, description: string) => {
    const words = description.split(' ');
    const hasOptions = words.some((word) => /^(?:bg$|(?:w|h|width|height):\d)/.test(word));
    return hasOptions ? `![${words.filter((word) => !pictureOption.test(word)).join(' ')}]` : whole;
  });

/** Remark's `.red[words]`, but not `self.log[i]`. `brackets` says of each open bracket whether it belongs to a class. */
function withoutClasses(text: string, brackets: boolean[], isRemark: boolean): string {
  let classEnd = 0;
  return text.replace(/[\w.-]+\[?|[[\]]/g, (sign, at: number) => {
    if (sign === ']' && brackets.at(-1)) classEnd = at + 1;
    if (sign === ']') return brackets.pop() ? '' : sign;
    if (!sign.endsWith('[')) return sign;
    const before = text[at - 1] ?? ' ';
    const isClass =
      /^\.[a-z]/i.test(sign) && (isRemark ? !/[)\]]/.test(before) || at === classEnd : /[\s[]/.test(before));
    brackets.push(isClass);
    return isClass ? '' : sign;
  });
}
