import type { ProtocolEntry } from '../../../engine/contract/entry';
import type { SheetName } from '../../../engine/contract/sheet-names';
import type { LanguageTag } from '../../../engine/i18n/languages';
import { assert } from '../../../engine/kernel/assert';
import { partLoader, runHasPart } from '../../panels/part-loader';
import type { Inside } from '../../panels/sheet';

export const offersSheet = (entry: ProtocolEntry, sheet: SheetName): boolean =>
  runHasPart('inside', entry) && entry.sheets?.includes(sheet) === true;

/** Loads the sheets of a protocol that has some, with their texts. */
export async function loadInside(protocol: string, language: LanguageTag): Promise<Inside> {
  const part = await partLoader.load('inside', protocol, language);
  assert(part !== null, 'the protocol has sheets');
  return part.inside;
}

/** The ids of the texts in `votes/words/en.json` start with `inside-votes`. */
export const sheetCatalogue = (path: string): string => `inside-${path.split('/').at(-3)}`;
