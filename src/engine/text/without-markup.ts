const entities: ReadonlyMap<string, string> = new Map([
  ['lt', '<'],
  ['gt', '>'],
  ['amp', '&'],
]);

/**
 * A text without what editors and exports wrap around it: tags and entities of HTML, and the escaped line ends of JSON and Excel. Each
 * character stays in its line. What only looks like a tag stays too, if it matches `kept`.
 */
export const withoutMarkup = (text: string, kept: RegExp): string =>
  text
    .replace(/&(?:amp;){0,3}(#\d{1,7}|#x[\da-f]{1,6}|[a-z][a-z\d]{1,15});/gi, (_, name: string) => entityText(name))
    .replace(/<[/!]?[a-z-][^<>]*>/gi, (tag) => (kept.test(tag) ? tag : ` ${tag.replace(/[^\n]/g, '')}`))
    .replace(/\\[nrt]|_x000[AD]_/g, ' ');

function entityText(name: string): string {
  if (!name.startsWith('#')) return entities.get(name.toLowerCase()) ?? ' ';
  const point = Number(name.replace('#', '0'));
  return point < 32 || point > 0x10ffff ? ' ' : String.fromCodePoint(point);
}
