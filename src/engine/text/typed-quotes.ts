/** A text in quotes: its content, and the position after its closing quote. */
export interface Quoted {
  readonly text: string;
  readonly end: number;
}

/** Curly quotes can contain another pair, or straight ones. */
const curly = /[“”„＂]((?:\\.|“[^“”\n]*”|[^“”„＂\\\n])*)[”“＂]/y;
/** An editor often changes only one of two quotes. */
const mixed = /["“”]((?:\\.|[^"“”\\\n])*)["“”]/y;
/** An apostrophe inside a word does not end the text. */
const single = /['‘’＇]((?:[\p{L}\d]['’](?=\p{L})|[^'‘’＇\n])*)['‘’＇]/uy;

/**
 * Reads a text in curly, full-width or single quotes at this position. Null if there is none. Double quotes of any shape can contain
 * the escapes of JSON. Single quotes have no escapes, as in a shell.
 */
export function typedQuoteAt(line: string, at: number): Quoted | null {
  for (const pattern of [curly, mixed, single]) {
    pattern.lastIndex = at;
    const content = pattern.exec(line)?.[1];
    if (content !== undefined)
      return { text: pattern === single ? content : unescaped(content), end: pattern.lastIndex };
  }
  return null;
}

const unescaped = (content: string): string =>
  content.replace(/\\(?:[“”＂]|(["\\/bfnrt]|u[\da-fA-F]{4}))/g, (whole, known?: string) =>
    known === undefined ? '"' : String(JSON.parse(`"${whole}"`)),
  );
