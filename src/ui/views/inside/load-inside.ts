import type { ProtocolEntry } from '../../../engine/contract/entry';
import type { SheetName } from '../../../engine/contract/sheet-names';
import type { LanguageTag } from '../../../engine/i18n/languages';
import { loadTexts } from '../../../engine/i18n/load-texts';
import { assert } from '../../../engine/kernel/assert';
import type { Inside } from '../../panels/sheet';

/** How to load the sheets of each protocol, by its id. The app fills it. */
export const insideLoaders = new Map<string, () => Promise<Inside>>();

/** Real logs do not tell what a server has in its memory. */
export const hasInside = ({ protocol, continued }: ProtocolEntry): boolean =>
  continued === undefined && insideLoaders.has(protocol.id);

export const offersSheet = (entry: ProtocolEntry, sheet: SheetName): boolean =>
  hasInside(entry) && entry.sheets?.includes(sheet) === true;

/** Loads the sheets of a protocol that has some, with their texts. */
export async function loadInside(protocol: string, language: LanguageTag): Promise<Inside> {
  const inside = await insideLoaders.get(protocol)?.();
  assert(inside !== undefined, 'the protocol has sheets');
  await loadTexts(language);
  return inside;
}

/** The ids of the texts in `votes/words/en.json` start with `inside-votes`. */
export const sheetCatalogue = (path: string): string => `inside-${path.split('/').at(-3)}`;
