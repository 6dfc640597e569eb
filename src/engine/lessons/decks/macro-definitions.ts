import { type Conversion, type DeckLine, placeholdersIn } from './deck-lines';

const definition =
  /\\(?:(?:re)?newcommand|providecommand|[gx]?def|DeclareMathOperator)\*?\s*(?:\\[a-zA-Z]+|\{\})(?:\[\w*\]|#\d|\s)*\{\}/g;

/** The formulas of a line that only define macros, each as a paragraph. They draw nothing. */
export const macroDefinitions = ({ text, line, isCode }: DeckLine, { unmask }: Conversion): readonly DeckLine[] =>
  placeholdersIn(isCode ? '' : text)
    .filter((each) => /^\$[\s$]+$/.test(withEmptyGroups(unmask(each)).replace(definition, '')))
    .flatMap((each) => ['', each, ''].map((row) => ({ text: row, line })));

function withEmptyGroups(tex: string): string {
  let depth = 0;
  return tex.replace(/\\.|./gs, (sign) => {
    if (sign === '}') depth--;
    const isOutside = depth <= 0;
    if (sign === '{') depth++;
    return isOutside ? sign : '';
  });
}
