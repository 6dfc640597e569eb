import { expect, it } from 'vitest';
import { stripMetadata } from './strip-metadata';

function strip(text) {
  const { parts, ...facts } = stripMetadata(new Uint8Array(Buffer.from(text, 'latin1')));
  return { text: Buffer.concat(parts).toString('latin1'), ...facts };
}
const lengthOf = (data) => String.fromCharCode(data.length);

it('a PNG keeps its transparency, and loses its texts, its EXIF and what follows its end', () => {
  const png = (names) => `\x89PNG\r\n\x1a\n${names.replace(/(\w+) ?/g, '\0\0\0\x01$1xCRC_')}`;
  expect(strip(png('IHDR tEXt tRNS eXIf IDAT iTXt IEND IDAT'))).toEqual({
    text: png('IHDR tRNS IDAT IEND'),
    type: 'image/png',
    isAnimated: false,
    hadExif: true,
  });
});

it('a WebP keeps its frames, and its header tells what is left', () => {
  const chunk = (name, data) => `${name}${lengthOf(data)}\0\0\0${data}${'\0'.repeat(data.length % 2)}`;
  const webp = (flags, more) =>
    chunk('RIFF', `WEBP${chunk('VP8X', flags)}${chunk('ANIM', 'a')}${chunk('ANMF', 'bc')}${more}`);
  expect(strip(webp('\x1e', chunk('EXIF', 'GPS') + chunk('XMP ', 'me')))).toMatchObject({
    text: webp('\x12', ''),
    isAnimated: true,
  });
});

it('a GIF keeps its frames and its loop, and loses its comment', () => {
  const frame = '!\xf9\x04\x01\0\0\0\0,\0\0\0\0\x01\0\x01\0\0\x02\x01D\0';
  const gif = (more) => `GIF89a\x01\0\x01\0\x80\0\0rgbRGB!\xff\x0bNETSCAPE2.0\x03\x01\0\0\0${frame}${more}${frame};`;
  expect(strip(gif('!\xfe\x03GPS\0'))).toMatchObject({ text: gif(''), isAnimated: true });
});
