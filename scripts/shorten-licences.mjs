/** The title of a licence, its copyright notice, and the terms that MIT and ISC put after it. */
const licence = /^## ([^\n]+)\n((?:(?!\n## ).)*?)(Permission (?:is hereby granted|to use).*?)(?=\s*\n## |\s*(?!.))/gms;

/**
 * Replaces terms that an earlier licence has word for word by a reference to it. Each copyright notice stays.
 * Every exported HTML file contains this list.
 * @type {(list: string) => string}
 */
export function shortenLicences(list) {
  /** @type {Map<string, string>} */
  const titles = new Map();
  return list.replace(licence, (whole, title, notice, terms) => {
    const words = terms.replace(/\s+/g, ' ');
    const first = titles.get(words);
    if (first === undefined) titles.set(words, title);
    return first === undefined ? whole : `## ${title}\n${notice}The terms are those of ${first} above.`;
  });
}
