/** File systems allow 255 bytes, and Windows has 260 characters for the whole path. The rest is for the endings and the folder. */
const mostBytes = 120;

/** Windows keeps these names for devices, with any extension. */
const deviceName = /^(con|prn|aux|nul|(com|lpt)[\d¹²³])$/i;

const wordsOf = (text: string): readonly string[] =>
  text
    .normalize()
    .replace(/['’]/g, '')
    .match(/[\p{L}\p{N}][\p{L}\p{N}\p{M}]*/gu) ?? [];

/**
 * The words of these texts as the name of a file, without an ending. It is legal on Windows, macOS and Linux, in any script.
 * A text that a later one contains is left out, so that a title can name its protocol.
 */
export function fileNameOf(...texts: readonly string[]): string {
  const parts = texts.map((text) => wordsOf(text).join('-')).filter((part) => part !== '');
  const has = (whole: string, part: string): boolean => `-${whole}-`.toLowerCase().includes(`-${part}-`.toLowerCase());
  const name = shortened(parts.filter((part, i) => !parts.slice(i + 1).some((later) => has(later, part))).join('-'));
  return name === '' ? 'ensemble' : deviceName.test(name) ? `ensemble-${name}` : name;
}

/** It ends between two words, unless that would cost more than half of it. Chinese has few gaps. */
function shortened(name: string): string {
  const { read } = new TextEncoder().encodeInto(name, new Uint8Array(mostBytes));
  if (read === name.length) return name;
  const gap = name.lastIndexOf('-', read);
  return name.slice(0, gap > read / 2 ? gap : read);
}
