/** What word processors and Chinese input methods make of ASCII signs. Unicode's NFKC covers the full-width forms and spaces. */
const signs: Readonly<Record<string, string>> = {
  '。': '.',
  '、': ',',
  '【': '[',
  '】': ']',
  '《': '<',
  '》': '>',
  '‐': '-',
  '–': '-',
  '—': '-',
  '−': '-',
  '→': '->',
  '×': 'x',
  μ: 'u',
};

/** Characters without a width, which come along when a text is copied from a web page. */
export const invisible = /[\u00ad\u200b-\u200f\u2060\ufeff]/g;

/** A text with ASCII in place of full-width forms, unusual spaces, dashes and Chinese punctuation. */
export const halfWidth = (text: string): string =>
  text
    .replace(invisible, '')
    .normalize('NFKC')
    .replace(/[^ -~]/g, (sign) => signs[sign] ?? sign);

export const isAscii = (text: string): boolean => /^[\t -~]*$/.test(text);

/** The ASCII that the user has meant, such as `S1` for `Ｓ１`. A text with other characters is data, and stays as it is. */
export function meantAscii(text: string): string {
  const meant = isAscii(text) ? text : halfWidth(text);
  return isAscii(meant) ? meant : text;
}
