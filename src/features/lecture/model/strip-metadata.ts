type Bytes = Uint8Array<ArrayBuffer>;

/** A picture file with only the parts that draw it. */
export interface Stripped {
  readonly type: string;
  readonly parts: readonly Bytes[];
  readonly isAnimated: boolean;
  /** EXIF can turn a picture, so the rest alone might lie on its side. */
  readonly hadExif: boolean;
}

interface Chunk {
  readonly name: string;
  readonly bytes: Bytes;
}

/** Keeps the pixels and frames of a PNG, WebP or GIF file as they are, which a canvas cannot. Null for other files. */
export function stripMetadata(file: Bytes): Stripped | null {
  if (textAt(file, 1, 3) === 'PNG') return stripPng(file);
  if (textAt(file, 8, 4) === 'WEBP') return stripWebp(file);
  return textAt(file, 0, 3) === 'GIF' ? stripGif(file) : null;
}

const textAt = (file: Bytes, at: number, length: number): string =>
  String.fromCharCode(...file.subarray(at, at + length));
const viewOf = (file: Bytes): DataView => new DataView(file.buffer, file.byteOffset, file.length);
const named = (chunks: readonly Chunk[], names: string): readonly Bytes[] =>
  chunks.filter(({ name }) => names.split(' ').includes(name)).map(({ bytes }) => bytes);

function stripPng(file: Bytes): Stripped {
  const chunks: Chunk[] = [];
  for (let at = 8; at + 12 <= file.length && chunks.at(-1)?.name !== 'IEND';) {
    const end = at + 12 + viewOf(file).getUint32(at);
    chunks.push({ name: textAt(file, at + 4, 4), bytes: file.subarray(at, end) });
    at = end;
  }
  return {
    type: 'image/png',
    parts: [file.subarray(0, 8), ...named(chunks, 'IHDR PLTE tRNS gAMA cHRM sRGB iCCP cICP acTL fcTL IDAT fdAT IEND')],
    isAnimated: named(chunks, 'acTL').length > 0,
    hadExif: named(chunks, 'eXIf').length > 0,
  };
}

const exifAndXmpFlags = 0b1100;

function stripWebp(file: Bytes): Stripped {
  const chunks: Chunk[] = [];
  for (let at = 12; at + 8 <= file.length;) {
    const size = viewOf(file).getUint32(at + 4, true);
    const end = at + 8 + size + (size % 2);
    chunks.push({ name: textAt(file, at, 4).trim(), bytes: file.slice(at, end) });
    at = end;
  }
  for (const features of named(chunks, 'VP8X')) features[8] = (features[8] ?? 0) & ~exifAndXmpFlags;
  const kept = named(chunks, 'VP8X ICCP ANIM ANMF ALPH VP8 VP8L');
  const header = file.slice(0, 12);
  const size = kept.reduce((sum, { length }) => sum + length, 4);
  viewOf(header).setUint32(4, size, true);
  return {
    type: 'image/webp',
    parts: [header, ...kept],
    isAnimated: named(chunks, 'ANIM').length > 0,
    hadExif: named(chunks, 'EXIF').length > 0,
  };
}

const gif = { frame: 0x2c, extension: 0x21, timing: 0xf9, end: 0x3b, loop: 'NETSCAPE2.0' };

function stripGif(file: Bytes): Stripped {
  const paletteLength = (flags = 0): number => (flags & 0x80 ? 3 * 2 ** ((flags & 7) + 1) : 0);
  let at = 13 + paletteLength(file[10]);
  let frames = 0;
  const parts = [file.subarray(0, at)];
  while (file[at] === gif.frame || file[at] === gif.extension) {
    const isFrame = file[at] === gif.frame;
    let end = at + (isFrame ? 11 + paletteLength(file[at + 9]) : 2);
    // Each piece of data begins with its length, and an empty one ends the block.
    while (file[end]) end += 1 + (file[end] ?? 0);
    if (isFrame || file[at + 1] === gif.timing || textAt(file, at + 3, 11) === gif.loop)
      parts.push(file.subarray(at, end + 1));
    if (isFrame) frames++;
    at = end + 1;
  }
  return { type: 'image/gif', parts: [...parts, Uint8Array.of(gif.end)], isAnimated: frames > 1, hadExif: false };
}
