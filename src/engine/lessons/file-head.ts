// What the front matter of a lesson file says, for callers that have not loaded the parsers.

const frontMatterOf = (text: string): string => /^\s*---([\s\S]*?)\n---/.exec(text)?.[1] ?? '';

/** The id of its PDF. */
export const pdfIn = (text: string): string | null =>
  /^pdf: *["']?([\da-f]{64})/m.exec(frontMatterOf(text))?.[1] ?? null;

/** Every file that the editor has saved does. */
export const namesVersion = (text: string): boolean => /^version\s*[:：]/im.test(frontMatterOf(text));
