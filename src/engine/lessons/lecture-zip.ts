import { strToU8, type UnzipFileInfo, unzipSync, zipSync } from 'fflate';
import { decodeText } from '../text/decode-text';
import { crc32Sum } from '../trace-formats/crc32';
import { pdfIn } from './file-head';
import { fileId } from './file-id';
import { longestLesson, mostPdfBytes } from './lesson';
import { longestPictureUses } from './pictures';

type Bytes = Uint8Array<ArrayBuffer>;
type Values = Readonly<Record<string, string | number>>;

export type Unzipped =
  | { readonly ok: true; readonly text: string; readonly pdf: Bytes | null }
  | { readonly ok: false; readonly problem: { readonly id: string; readonly values: Values } };

/** In bytes. A character has at most three. */
export const largestLessonFile = 3 * longestLesson + longestPictureUses;
export const largestZip = 150 * 2 ** 20;
const mostEntries = 10_000;

export const isZip = (bytes: Uint8Array): boolean => bytes[0] === 0x50 && bytes[1] === 0x4b && (bytes[2] ?? 9) < 9;

/** A PDF is compressed already. */
export const zipLecture = (text: string, pdf: Uint8Array): Bytes =>
  zipSync({ 'lecture.md': strToU8(text), 'slides.pdf': [pdf, { level: 0 }] }) as Bytes;

/** Whether it is a sound archive of something else, such as logs with a README. */
export function isOtherZip(zip: Uint8Array): boolean {
  try {
    const entries = entriesOf(zip);
    return !entries.some(hasSavedName) && !(entries.some(isMarkdown) && entries.some(isPdf));
  } catch {
    return false;
  }
}

/** Reads a saved lecture. The user can have renamed its files, edited the text, or packed them with their folder. */
export function unzipLecture(zip: Uint8Array, file: string): Unzipped {
  const refuse = (reason: string, values: Values = {}): Unzipped => ({
    ok: false,
    problem: { id: `lecture.zip.${reason}`, values: { file, ...values } },
  });
  const tooLarge = (name: string, limit: number): Unzipped =>
    refuse('large', { name, most: Math.floor(limit / 2 ** 20) });
  try {
    const entries = entriesOf(zip);
    const lectures = entries.filter(entries.some(hasSavedName) ? hasSavedName : isMarkdown);
    const [lecture] = lectures;
    if (lecture === undefined || lectures.length > 1) return refuse('lectures', { count: lectures.length });
    if (sizeOf(lecture) > largestLessonFile) return tooLarge(lecture.name, largestLessonFile);
    const markdown = extract(zip, lecture);
    if (!listsChecksumOf(zip, markdown)) return refuse('damaged');
    const decoded = decodeText(markdown);
    if (!decoded.ok) return refuse('notText', { name: lecture.name, line: decoded.line });
    const id = pdfIn(decoded.text);
    if (id === null) return { ok: true, text: decoded.text, pdf: null };
    let room = largestZip;
    for (const entry of entries.filter(isPdf).toSorted((a, b) => sizeOf(a) - sizeOf(b))) {
      if (sizeOf(entry) > mostPdfBytes) return tooLarge(entry.name, mostPdfBytes);
      room -= sizeOf(entry);
      if (room < 0) return tooLarge('*.pdf', largestZip);
      const bytes = extract(zip, entry);
      if (fileId(bytes) === id) return { ok: true, text: decoded.text, pdf: bytes };
    }
    return refuse('otherPdf', { name: lecture.name });
  } catch {
    return refuse('damaged');
  }
}

/** Two entries can have the same name. */
type Entry = UnzipFileInfo & { readonly index: number };

const hasSavedName = ({ name }: Entry): boolean => /(?:^|[/\\])lecture\.md$/i.test(name);
const isMarkdown = ({ name }: Entry): boolean => /\.(?:md|markdown)$/i.test(name);
const isPdf = ({ name }: Entry): boolean => /\.pdf$/i.test(name);
const sizeOf = ({ size, originalSize, compression }: Entry): number => (compression === 0 ? size : originalSize);

/** It inflates nothing. It omits hidden files, such as the `._lecture.md` that macOS adds. */
function entriesOf(zip: Uint8Array): readonly Entry[] {
  const entries: Entry[] = [];
  unzipSync(zip, {
    filter: (entry) => {
      if (entries.push({ ...entry, index: entries.length }) > mostEntries) throw new RangeError('too many entries');
      return false;
    },
  });
  return entries.filter(({ name }) => !/(?:^|[/\\])\.[^./\\]/.test(name));
}

/** The library allocates only the size that the entry declares. */
function extract(zip: Uint8Array, { name, index }: Entry): Bytes {
  let at = 0;
  return unzipSync(zip, { filter: () => at++ === index })[name] as Bytes;
}

/** The library checks no checksum. Each header of the central directory has one, 16 bytes after its signature. */
function listsChecksumOf(zip: Uint8Array, content: Uint8Array): boolean {
  const sum = crc32Sum();
  sum.add(content);
  const checksum = Number.parseInt(sum.digits(), 16);
  const view = new DataView(zip.buffer, zip.byteOffset, zip.length);
  for (let at = zip.length - 20; at >= 0; at--)
    if (view.getUint32(at, true) === 0x02014b50 && view.getUint32(at + 16, true) === checksum) return true;
  return false;
}
