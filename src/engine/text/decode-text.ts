/** The text of a file. `line` is the first line that is not UTF-8, counted from 1. */
export type Decoded =
  | { readonly ok: true; readonly text: string }
  | { readonly ok: false; readonly reason: 'binary' | 'unclear'; readonly line: number };

/**
 * Reads the bytes of any text that a user brings: UTF-8, UTF-16, GBK or Windows-1252. The text has no byte order mark. If the
 * bytes fit both of the last two or neither, it does not guess.
 */
export function decodeText(bytes: Uint8Array): Decoded {
  const wide = wideEncodingOf(bytes);
  const text = strictly(wide ?? 'utf-8', bytes);
  if (text !== null) return text.includes('\0') ? binary : found(text);
  if (wide !== null || bytes.some(isBinary)) return binary;
  const damaged = new TextDecoder().decode(bytes);
  const [only, other] = isMostlyUtf8(damaged) ? [] : [asChinese(bytes), asWestern(bytes)].flatMap((each) => each ?? []);
  if (only !== undefined && other === undefined) return found(only);
  return { ok: false, reason: 'unclear', line: damaged.slice(0, damaged.indexOf('\ufffd')).split('\n').length };
}

const binary: Decoded = { ok: false, reason: 'binary', line: 1 };

/** Some editors add a second mark, and `copy` on Windows ends a file with Ctrl-Z. */
const found = (text: string): Decoded => ({
  ok: true,
  text: text.slice(text.startsWith('\ufeff') ? 1 : 0, text.endsWith('\u001a') ? -1 : undefined),
});

/** Null if the bytes do not fit the encoding. */
export function strictly(encoding: string, bytes: Uint8Array): string | null {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** The controls that no text has. Tabs, line ends, Ctrl-Z and Escape are not among them. */
const isBinary = (byte: number): boolean => byte < 9 || (byte > 13 && byte < 26);

const isAsciiText = (byte: number): boolean => byte < 0x80 && !isBinary(byte);

/** Without a mark, the zero bytes of ASCII characters reveal UTF-16. Every file that we read has many of those. */
export function wideEncodingOf(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | null {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  const start = bytes.subarray(0, 4096);
  const zerosAt = (side: number): number =>
    start.filter((byte, i) => i % 2 === side && byte === 0 && isAsciiText(start[i ^ 1] ?? 0)).length;
  const [even, odd] = [zerosAt(0), zerosAt(1)];
  if (Math.max(even, odd) <= Math.max(2, start.length / 16)) return null;
  return odd > even ? 'utf-16le' : 'utf-16be';
}

const countIn = (text: string, pattern: RegExp): number => text.length - text.replace(pattern, '').length;

/** A few wrong bytes in UTF-8 are damage, and no other encoding. */
const isMostlyUtf8 = (damaged: string): boolean => countIn(damaged, /[\u0800-\ufffc]/g) > countIn(damaged, /\ufffd/g);

/** Most pairs of bytes are valid GBK. So a third of them must be punctuation or one of the 3,755 common characters. */
function asChinese(bytes: Uint8Array): string | null {
  const text = strictly('gb18030', bytes);
  // Big5 turns into kana and private characters.
  if (text === null || /[\u3041-\u30fa\ue000-\uf8ff]/.test(text)) return null;
  let [all, common, highest] = [0, 0, 0];
  for (let at = 0; at < bytes.length; at++) {
    const lead = bytes[at] ?? 0;
    if (lead <= 0x80) continue;
    const trail = bytes[++at] ?? 0;
    const isPunctuationOrPinyin = (lead >= 0xa1 && lead <= 0xa3) || lead === 0xa8;
    all++;
    highest = Math.max(highest, lead);
    if (trail >= 0xa1 && (isPunctuationOrPinyin || (lead >= 0xb0 && lead <= 0xd7))) common++;
  }
  // Korean syllables in EUC-KR look like common characters, but end at C8. So many Chinese ones would not.
  if (highest <= 0xc8 && new Set(text.match(/\p{sc=Han}/gu)).size >= 20) return null;
  return common > 0 && common * 3 >= all ? text : null;
}

/** The bytes 80 to 9F. Some versions of Node read them as controls. */
const typographic = '€\ufffd‚ƒ„…†‡ˆ‰Š‹Œ\ufffdŽ\ufffd\ufffd‘’“”•–—˜™š›œ\ufffdžŸ';

/** All bytes are valid Windows-1252. But in a Western text, accents come alone or as a few letters of a word. */
function asWestern(bytes: Uint8Array): string | null {
  const text = new TextDecoder('windows-1252')
    .decode(bytes)
    .replace(/[\u0080-\u009f]/g, (control) => typographic.charAt(control.charCodeAt(0) - 0x80));
  if (text.includes('\ufffd')) return null;
  for (const { 0: run, index } of text.matchAll(/[\u00a0-\uffff]{2,}/g)) {
    const letters = run.replace(/[\u00a0„“”‘’«»–—…€]/g, '');
    const around = text.charAt(index - 1) + text.charAt(index + run.length);
    const hasCapitalInside = /^[À-ÖØ-ÞŒŠŽ][ß-öø-ÿœšž]/.test(letters) && /[a-z\d]/i.test(text.charAt(index - 1));
    const isInWord =
      (/^[À-ÖØ-ÞŒŠŽ¿¡]?[ß-öø-ÿœšž]{1,3}$|^[¿¡][À-ÖØ-Þ]$/.test(letters) && /[a-z]/i.test(around)) ||
      (/^[À-ÖØ-ÞŒŠŽ]{2}$/.test(letters) && /[A-Z]/.test(around) && !/[a-z]/.test(around));
    if (letters.length > 1 && (hasCapitalInside || !isInWord)) return null;
  }
  return text;
}
