import type { RootContent } from 'mdast';
import type { Reading } from './reading';

/** Notes each formula in LaTeX's `\(…\)` or `\[…\]`. To Markdown, these are only escaped brackets. */
export function noteLatexBrackets(nodes: readonly RootContent[], reading: Reading): void {
  for (const node of nodes) {
    if (node.type === 'paragraph' || node.type === 'heading' || node.type === 'tableCell') {
      const source = textSource(node, reading);
      for (const { 0: formula, index } of source.matchAll(bracketed)) {
        if (!isFormula(formula, source[index - 1] ?? '')) continue;
        const linesBefore = source.slice(0, index).split('\n').length - 1;
        reading.note(reading.version > 1 ? 'formula' : 'formulaVersion', node, formula, linesBefore);
      }
    } else if ('children' in node) noteLatexBrackets(node.children, reading);
  }
}

/** The last alternative skips an escaped backslash. No try goes beyond the next bracket, so the search takes linear time. */
const bracketed = /\\\((?:[^\\]|\\[^()])*\\\)|\\\[(?:[^\\]|\\[^[\]])*\\\]|\\\\/g;

/** Leaves out code, formulas and addresses. */
function textSource(node: RootContent, reading: Reading): string {
  if ('children' in node) return node.children.map((child) => textSource(child, reading)).join('');
  return node.type === 'text' ? reading.sourceOf(node) : reading.sourceOf(node).replace(/.+/g, '…');
}

/** The editor escapes all square brackets, as in `\[1, 2\]` or `log\[i + 1\]`. So those must also look like TeX. */
function isFormula(text: string, before: string): boolean {
  if (!text.startsWith('\\[')) return text.startsWith('\\(');
  const inner = text.slice(2, -2).replace(/\\[^a-z]/gi, '.');
  if (/[\\_]/.test(inner)) return true;
  return !/\w/.test(before) && /^\s+\S|[=+/<>^]/.test(inner);
}
