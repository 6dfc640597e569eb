/** The id of the PDF that the front matter of a lesson file names. It needs no parser. */
export function pdfIn(text: string): string | null {
  const frontMatter = /^\s*---([\s\S]*?)\n---/.exec(text)?.[1] ?? '';
  return /^pdf: *["']?([\da-f]{64})/m.exec(frontMatter)?.[1] ?? null;
}
