// The page in an HTML file has megabytes, mostly of libraries. A later version never runs it, and only has to get past it.

/** Replaces the text of each script of the page, and of the licences, by its length. All tags and the content stay. */
export const withoutBulk = (html: string): string =>
  html.replace(
    /(<(script|pre) [^>]*(?:data-entry|data-part|id="licences")[^>]*>)(.*?)(?=<\/\2>)/gs,
    (_, tag: string, _name, text: string) => `${tag}[${text.length} characters]`,
  );

/** A file of the original length, with each element in its place. */
export const withFiller = (html: string): string =>
  html.replace(/(?<=>)\[(\d+) characters\](?=<)/g, (_, length: string) => 'A'.repeat(Number(length)));
