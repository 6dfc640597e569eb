import { strFromU8, unzipSync } from 'fflate';
import type { Sentence } from '../../../engine/kernel/sentence';
import { isEnsembleHtml } from '../../../engine/sharing/one-file/html-file';
import { decodeText } from '../../../engine/text/decode-text';
import { decodeZipNames } from './decode-zip-names';
import { findCodes, partOfCodeIn } from './find-codes';
import type { Identity } from './identity';
import { isOnlineText, submitterOf } from './moodle-paths';
import type { ReadData } from './read-json';
import { hasCodes, scanCodes } from './scan-codes';
import type { Submission } from './submission';
import { unpackedLimits } from './unpacked-limits';

interface ZippedFile {
  readonly path: string;
  /** Empty unless it is a text. */
  readonly text: string;
}

/** In characters, as in file systems. */
const longestName = 255;
const macMetadata = /(?:^|[/\\])(?:__MACOSX[/\\]|\._)/;
const binaryFile = /\.(?:pdf|docx?|odt|pptx?|xlsx?|zip|png|jpe?g|gif|bmp|heic|webp|mp[34]|mov)$/i;

const refuse = (id: string, values: Sentence['values'] = {}): ReadData<never> => ({
  ok: false,
  problem: { id, values },
});
const tooLarge = (what: 'bytes' | 'characters'): ReadData<never> =>
  refuse('study.code.largeZip', { what, limit: unpackedLimits[what] });

/** A row for each code, and one for each student without a code. A line is the position of the student. A zip without any code has no rows. */
export function readMoodleZip(zip: Uint8Array, file: string): ReadData<readonly Submission[]> {
  const read = unpack(zip);
  if (!read.ok) return read;
  if (read.value.reduce((sum, { text }) => sum + text.length, 0) > unpackedLimits.characters)
    return tooLarge('characters');
  const submitted = byStudent(read.value).flatMap(({ who, files }, i) =>
    codesIn(files).map((code) => ({ file, line: i + 1, code, beside: who.name, who })),
  );
  // Moodle's zip is inside this one.
  if (submitted.length === 0) return refuse('study.code.badWorkbook');
  // The teacher can have added late codes to the folder.
  const added = read.value.filter(({ path, text }) => submitterOf(path) === null && hasCodes(text));
  const rows = [...submitted, ...added.flatMap(({ path, text }) => findCodes(text, `${file} [${path}]`))];
  return { ok: true, value: rows.some(({ code }) => code !== '') ? rows : [] };
}

interface Student {
  readonly who: Identity;
  readonly files: ZippedFile[];
}

function byStudent(files: readonly ZippedFile[]): readonly Student[] {
  const students = new Map<string, Student>();
  for (const file of files) {
    const submitter = submitterOf(file.path);
    if (submitter === null) continue;
    const key = JSON.stringify(submitter);
    const who = { name: submitter.name.slice(0, longestName), ids: {}, participant: submitter.participant };
    if (!students.has(key)) students.set(key, { who, files: [] });
    students.get(key)?.files.push(file);
  }
  return [...students.values()];
}

/** The different codes of one student, those of the online text first. Without any, it is one part of a code, or one empty text. */
function codesIn(files: readonly ZippedFile[]): readonly string[] {
  const texts = files
    .toSorted((a, b) => Number(isOnlineText(b.path)) - Number(isOnlineText(a.path)))
    .map(({ text }) => text);
  const codes = texts.flatMap((text) => scanCodes({ rows: [{ line: 1, lastLine: 1, cells: [text] }], delimiter: '' }));
  return codes.length > 0 ? [...new Set(codes.map(({ code }) => code))] : [partOfCodeIn(texts)];
}

function unpack(zip: Uint8Array): ReadData<readonly ZippedFile[]> {
  const names = new Set<string>();
  const rawNames: string[] = [];
  let total = 0;
  try {
    const contents = unzipSync(zip, {
      filenameDecoder(bytes) {
        const raw = strFromU8(bytes, true);
        rawNames.push(raw);
        return raw;
      },
      filter({ name, size, originalSize }) {
        if (macMetadata.test(name)) return false;
        names.add(name);
        if (binaryFile.test(name)) return false;
        total += Math.max(size, originalSize);
        return total <= unpackedLimits.bytes;
      },
    });
    if (total > unpackedLimits.bytes) return tooLarge('bytes');
    const decoded = decodeZipNames(rawNames);
    // macOS separates accents from their letters.
    const pathOf = (name: string): string => (decoded.get(name) ?? name).normalize();
    return { ok: true, value: [...names].map((name) => ({ path: pathOf(name), text: textOf(contents[name]) })) };
  } catch {
    return refuse('study.code.badZip');
  }
}

/** A code is ASCII, so an unclear encoding does not matter. The homework's own HTML file can look like a code by chance. */
function textOf(bytes: Uint8Array = new Uint8Array()): string {
  const decoded = decodeText(bytes);
  if (decoded.ok) return isEnsembleHtml(decoded.text) ? '' : decoded.text;
  return decoded.reason === 'binary' ? '' : strFromU8(bytes);
}
