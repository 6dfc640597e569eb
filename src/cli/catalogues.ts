import { catalogues as pageTexts } from '../engine/i18n/catalogues';
import { type LanguageTag, languages } from '../engine/i18n/languages';
import type { Catalogue } from '../engine/i18n/translator';
import { packages } from '../protocols/packages';
import { protocolTexts } from './load-texts';

/** All texts of the page and the protocols. */
export const catalogues = Object.fromEntries(
  languages.map((language) => [language, { ...pageTexts[language], ...ofProtocols(language) }]),
) as Readonly<Record<LanguageTag, Catalogue>>;

function ofProtocols(language: LanguageTag): Catalogue {
  const texts: Record<string, Catalogue[string]> = {};
  for (const each of packages) {
    const { name, catalogue = name } = each;
    texts[catalogue] = { ...texts[catalogue], ...protocolTexts(each, language) };
  }
  return texts;
}
