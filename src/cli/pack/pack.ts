import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createTranslator } from '../../engine/i18n/translator';
import { writeHtmlFile } from '../../engine/sharing/one-file/html-file';
import { templatePath } from '../../engine/sharing/one-file/template-path';
import { packages } from '../../protocols/packages';
import type { Request } from '../arguments';
import { builtPage } from '../built-page';
import type { Answer } from '../contract';
import { shippedLibrary } from '../lesson-files';
import { loadEntries } from '../load-entries';
import { refuse } from '../refuse';
import { packSource } from './pack-source';
import { refuseSource } from './packed';

type PackRequest = Extract<Request, { readonly type: 'pack' }>;

/** Puts a source and the page into one HTML file. It opens the source first, so a mistake shows here and not to the students. */
export async function pack({ file, language }: PackRequest, page = builtPage): Promise<Answer> {
  const template = join(page, templatePath);
  if (!existsSync(template)) return refuse(language, 'cli.notBuilt');
  const everyProtocol = packages.flatMap(({ protocols }) => protocols.map((protocol) => ({ protocol })));
  const library = shippedLibrary(await loadEntries(everyProtocol, [language]));
  const packing = { file, language, library, words: createTranslator(language) };
  const packed = await packSource(packing);
  if ('status' in packed) return packed;
  const written = writeHtmlFile(readFileSync(template, 'utf8'), packed.title, packed);
  if (!written.ok) return refuseSource(packing, written.problem);
  const { notes = [], otherInputs = [] } = packed;
  return { status: 0, output: [new TextDecoder().decode(written.bytes)], errors: notes, otherInputs };
}
