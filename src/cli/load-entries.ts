import type { ProtocolEntry } from '../engine/contract/entry';
import type { LanguageTag } from '../engine/i18n/languages';
import { type Naming, packagesFor } from '../protocols/packages-for';
import { provideProtocolTexts } from './load-texts';

export type { Naming };

/** Loads the protocols that these setups need, with their texts in these languages. */
export async function loadEntries(
  setups: readonly Naming[],
  languages: readonly LanguageTag[],
): Promise<readonly ProtocolEntry[]> {
  const needed = packagesFor(setups);
  for (const language of languages) for (const each of needed) provideProtocolTexts(each, language);
  return (await Promise.all(needed.map(({ load }) => load()))).flatMap(({ entries }) => entries);
}
