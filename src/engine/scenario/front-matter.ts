import { expectedSentence } from '../contract/dialect';
import { halfWidth, invisible } from '../text/typed-signs';
import type { Cut, CutScenario } from './cut';
import { indentOf, isBlank } from './proper-yaml';
import { type ReadFields, readFields } from './read-fields';
import { lastLiteralRevision } from './tokens';

/** The front matter is optional. Empty lines and comments can stand before it. */
export const cutScenario: CutScenario = ({ file, text }, task) => {
  const lines = text.replace(/^\uFEFF/, '').split(/\r\n|\r|\n/);
  const wrong = (index: number, found: string, expected: string): Cut => ({
    ok: false,
    problems: [{ file, line: index + 1, column: 1, found, expected: expectedSentence(expected) }],
  });
  const start = lines.findIndex(isMarker);
  if (start === -1)
    return { ok: true, parts: { fields: {}, firstLine: 1, lines }, locate: () => ({ file, line: 1, column: 1 }) };
  const stray = lines.findIndex((line) => !isBlank(halfWidth(line)));
  if (stray < start) return wrong(stray, lines[stray] ?? '', 'scenario.frontMatterStart');
  // A text of the front matter can contain other lines of dashes.
  const exact = lines.findIndex((line, i) => i > start && line.trimEnd() === '---');
  const end = exact === -1 ? lines.findIndex((line, i) => i > start && isMarker(line)) : exact;
  if (end === -1) return wrong(lines.length - 1, '', 'scenario.frontMatterEnd');
  const read = fieldsIn(lines.slice(start + 1, end), { file, line: start + 2 }, task);
  if (!read.ok) return read;
  const parts = { fields: read.fields, firstLine: end + 2, lines: lines.slice(end + 1) };
  return { ok: true, parts, locate: read.locate };
};

/** A word processor turns three hyphens into a dash. */
const isMarker = (line: string): boolean => /^(?:-{3,}|-*[–—－][-–—－]*)$/.test(line.replace(invisible, '').trim());

function fieldsIn(
  lines: readonly string[],
  start: Parameters<typeof readFields>[1],
  task: Parameters<CutScenario>[1],
): ReadFields {
  const typed = readFields(aligned(lines), start, { isTyped: true, skipsComments: false });
  const named = Number((typed.ok ? typed.fields.revision : undefined) ?? (task ? lastLiteralRevision : Number.NaN));
  if (typed.ok && !((task?.revision ?? named) <= lastLiteralRevision)) return typed;
  // The tasks of those revisions were read without the comments of a block, and only up to a line that is indented too little.
  const literal = readFields(task ? lines.slice(0, firstOutdented(lines)) : aligned(lines), start, {
    isTyped: false,
    skipsComments: task !== undefined,
  });
  return literal.ok ? literal : typed;
}

/** The first line with less indentation than the first key. */
function firstOutdented(lines: readonly string[]): number {
  const indent = indentOf(lines.find((line) => !isBlank(line)) ?? '');
  const index = lines.findIndex((line) => !isBlank(line) && indentOf(line) < indent);
  return index === -1 ? lines.length : index;
}

/** Removes stray spaces before the first keys. */
function aligned(lines: readonly string[]): readonly string[] {
  const index = firstOutdented(lines);
  if (index === lines.length) return lines;
  const excess = indentOf(lines.find((line) => !isBlank(line)) ?? '') - indentOf(lines[index] ?? '');
  return lines.map((line, i) => (i < index ? line.slice(Math.min(excess, indentOf(line))) : line));
}
