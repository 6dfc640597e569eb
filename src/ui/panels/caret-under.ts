/** Returns spaces and carets for the line below, so that the carets are under the wrong word. */
export function caretUnder(line: string, column: number, found: string): string {
  const start = Math.max(0, Math.min(column - 1, line.length));
  const width = Math.max(1, Math.min(found.length, line.length - start));
  // Keep tabs, so that both lines have the same width.
  return line.slice(0, start).replace(/[^\t]/g, ' ') + '^'.repeat(width);
}
