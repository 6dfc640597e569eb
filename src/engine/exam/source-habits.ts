import type { Code, Failure } from '../kernel/code';

// Habits from modules, TypeScript and other signatures. These patterns are no parser, so they only touch code that has failed or answered differently.

const commentOrString = /\/\/.*|\/\*[\s\S]*?\*\/|(["'`])(?:\\.|(?!\1)[^\\\n])*\1/g;
const blanked = (text: string): string => text.replace(/./g, ' ');
const onlyCode = (source: string): string => source.replace(commentOrString, blanked);

/** A module as a script with the same lines. A default export without a name goes to `module.exports`. */
export function withoutExports(source: string): string {
  const code = onlyCode(source);
  return source.replace(/\bexport(?:\s*\{[^}]*\}|(\s+default\b)|(?=\s+\w))/g, (text, isDefault, at: number) => {
    if (code[at] === ' ') return text;
    return isDefault && !/^\s*function\s+\w/.test(code.slice(at + text.length)) ? 'module.exports=' : blanked(text);
  });
}

const typeSyntax: readonly RegExp[] = [
  /:\s*(?:number|string|boolean|any|unknown|void|readonly)\b/,
  /\b(?:interface|type|enum)\s+[A-Za-z]/,
  /(?:\b(?:const|let|var)\s+|\(\s*)\w+\??\s*:/,
  /^\s*\w+:\s*[A-Z]\w*,?\s*$/,
  /^[^?]*\}\s*:/,
  /^[^?]*\)\s*:\s*\S.*(?:\{|=>)/,
  /\s(?:as|satisfies)\s+[\w{]/,
  /[\w\])]![.;,)[]/,
  /\w<[\w, [\]]+>\(/,
];

/** Whether a line with a syntax error has the syntax of TypeScript. */
export function hasTypes(source: string, line: number): boolean {
  const text = source.replace(commentOrString, (each, quote) => (quote ? "''" : blanked(each))).split('\n')[line - 1];
  return typeSyntax.some((pattern) => pattern.test(text ?? ''));
}

/** Notices a function that takes its first parameter for one input, and not for the object with all of them. */
export function positionalMistake({ rule, source }: Code, input: string): Failure | null {
  const code = onlyCode(source);
  const head = new RegExp(String.raw`\b${rule}\s*(?:=\s*(?:function\s*)?)?\(\s*(\w+)\s*(,\s*\w+\s*[,)])?`).exec(code);
  if (head === null) return null;
  const [, first = '', second] = head;
  const names = Object.keys(JSON.parse(input));
  const readsObject = new RegExp(String.raw`\b${first}\??\.(?:${names.join('|')})\b|\}\s*=\s*${first}\s*[;\n]`);
  if (!names.includes(first) && (second === undefined || readsObject.test(code))) return null;
  const line = code.slice(0, head.index).split('\n').length;
  return { kind: 'positional', expected: `function ${rule}({ ${names.join(', ')} })`, line, column: 1 };
}
