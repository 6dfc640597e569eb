// The tables are those of the OpenType specification.
import { unsignedAt, withReplacements } from './pdf-objects';

function tableAt(font: string, tag: string): number | null {
  for (let i = 0; i < unsignedAt(font, 4, 2); i++)
    if (font.startsWith(tag, 12 + 16 * i)) return unsignedAt(font, 20 + 16 * i, 4);
  return null;
}

/** Fills the outlines of unused glyphs with zeros, so that no offset changes. The parts of a used glyph stay. */
export function withoutTrueTypeGlyphs(font: string, isUnused: (glyph: number) => boolean): string {
  const [head = null, maxp = null, loca = null, glyf = null] = ['head', 'maxp', 'loca', 'glyf'].map((tag) =>
    tableAt(font, tag),
  );
  if (head === null || maxp === null || loca === null || glyf === null) return font;
  const isLong = unsignedAt(font, head + 50, 2) === 1;
  const startOf = (glyph: number): number =>
    glyf + (isLong ? unsignedAt(font, loca + 4 * glyph, 4) : 2 * unsignedAt(font, loca + 2 * glyph, 2));
  const outlines = Array.from({ length: unsignedAt(font, maxp + 4, 2) }, (_, i) =>
    font.slice(startOf(i), startOf(i + 1)),
  );
  const kept = new Set([...outlines.keys()].filter((glyph) => glyph === 0 || !isUnused(glyph)));
  // The loop also visits elements that it adds to the set.
  for (const glyph of kept) for (const part of componentsOf(outlines[glyph] ?? '')) kept.add(part);
  const erased = withReplacements(
    font,
    outlines.flatMap(({ length }, glyph) =>
      kept.has(glyph) || length === 0
        ? []
        : { start: startOf(glyph), end: startOf(glyph) + length, text: '\0'.repeat(length) },
    ),
  );
  if (erased.length !== font.length) throw new Error('the glyphs of a font overlap');
  return erased;
}

const flag = { wordArguments: 0x1, scale: 0x8, moreComponents: 0x20, twoScales: 0x40, matrix: 0x80 };

function componentsOf(outline: string): readonly number[] {
  const components: number[] = [];
  let hasMore = outline.length > 10 && outline.startsWith('\xff');
  for (let at = 10; hasMore;) {
    const flags = unsignedAt(outline, at, 2);
    components.push(unsignedAt(outline, at + 2, 2));
    at += flags & flag.wordArguments ? 8 : 6;
    at += flags & flag.scale ? 2 : flags & flag.twoScales ? 4 : flags & flag.matrix ? 8 : 0;
    hasMore = (flags & flag.moreComponents) !== 0;
  }
  return components;
}

/** The glyphs that any character map of the font has for these codes of one byte. A symbolic font adds 0xF000 to them. */
export function trueTypeGlyphs(font: string, codes: readonly number[]): ReadonlySet<number> {
  const cmap = tableAt(font, 'cmap');
  if (cmap === null) return new Set();
  const maps = Array.from(
    { length: unsignedAt(font, cmap + 2, 2) },
    (_, i) => cmap + unsignedAt(font, cmap + 8 + 8 * i, 4),
  );
  return new Set(
    maps.flatMap((map) => codes.flatMap((code) => [glyphIn(font, map, code), glyphIn(font, map, 0xf000 + code)])),
  );
}

/** 0 if the map lacks the code. */
function glyphIn(font: string, map: number, code: number): number {
  const word = (at: number): number => unsignedAt(font, map + at, 2);
  if (word(0) === 0) return code < 256 ? unsignedAt(font, map + 6 + code, 1) : 0;
  if (word(0) === 6) return code >= word(6) && code < word(6) + word(8) ? word(10 + 2 * (code - word(6))) : 0;
  if (word(0) !== 4) return 0;
  const length = word(6);
  for (let at = 0; at < length; at += 2) {
    const [end, start, delta, offsetAt] = [
      word(14 + at),
      word(16 + length + at),
      word(16 + 2 * length + at),
      16 + 3 * length + at,
    ];
    if (code < start || code > end) continue;
    if (word(offsetAt) === 0) return (code + delta) % 0x10000;
    const glyph = word(offsetAt + word(offsetAt) + 2 * (code - start));
    return glyph === 0 ? 0 : (glyph + delta) % 0x10000;
  }
  return 0;
}
