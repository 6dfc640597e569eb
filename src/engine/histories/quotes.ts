/** The kinds of quotes. Within a kind, any one closes any other, because word processors and input methods mix them. */
const kinds: readonly string[] = ['"“”„', "'‘’", '`', '「」『』'];
const quoted = kinds.map((kind) => `[${kind}][^${kind}]*[${kind}]`).join('|');
const wholeQuoted = new RegExp(`^(?:${quoted})$`);
/** A quote within a word, as in `it's`, opens nothing. */
const anyQuoted = new RegExp(String.raw`(^|[\s([,=:>←-])(${quoted})(?=$|[\s)\],;.=:#<←-])`, 'g');
const needsQuotes = new RegExp(String.raw`^\??$|[\s#,;=:()[\]<>←${kinds.join('')}]|\.$`);

/** A text of the same length with letters in place of all that is quoted, so that no space or sign there separates words. */
export const maskQuotes = (text: string): string =>
  text.replace(anyQuoted, (_, before: string, inQuotes: string) => before + 'q'.repeat(inQuotes.length));

export const isQuoted = (word: string): boolean => wholeQuoted.test(word);

export const unquoted = (word: string): string => (isQuoted(word) ? word.slice(1, -1) : word);

/** A key or value as a word that reads back as the same. */
export const wordFor = (text: string): string =>
  needsQuotes.test(text) ? ([`"${text}"`, `'${text}'`, `\`${text}\``, `「${text}」`].find(isQuoted) ?? text) : text;
