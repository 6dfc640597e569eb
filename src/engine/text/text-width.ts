/** Widths of the characters from the space to the tilde in Source Sans 3, in hundredths of the font size. */
const widths = (
  '20 29 43 50 50 82 61 25 30 30 42 50 25 31 25 35 50 50 50 50 50 50 50 50 50 50 25 25 50 50 50 42 ' +
  '85 54 59 57 61 53 49 62 65 26 48 58 49 73 65 66 57 66 57 53 54 64 51 79 51 48 54 30 35 30 50 50 ' +
  '54 50 55 46 55 50 29 50 54 25 25 49 25 83 55 54 55 55 35 42 34 54 47 72 45 47 42 30 24 30 50'
)
  .split(' ')
  .map(Number);

/** Bold text is wider by about this factor. */
const boldness = 1.06;

/** Computes the width without the browser, so that the first picture is the same everywhere. */
export function textWidth(text: string, size: number, isBold = false): number {
  let width = 0;
  // A middle dot is as narrow as a full stop.
  for (const character of text.replaceAll('·', '.'))
    width += widths[character.charCodeAt(0) - 32] ?? (character < '\u2e80' && !/[…←-⇿]/.test(character) ? 55 : 100);
  return (width / 100) * size * (isBold ? boldness : 1);
}

/** As much of a text as fits into a width. */
export function cutTo(text: string, room: number, size: number, isBold = false): string {
  if (textWidth(text, size, isBold) <= room) return text;
  let letters = [...text].slice(0, 200);
  while (letters.length > 0 && textWidth(`${letters.join('')}…`, size, isBold) > room) letters = letters.slice(0, -1);
  return letters.length === 0 ? '' : `${letters.join('')}…`;
}
