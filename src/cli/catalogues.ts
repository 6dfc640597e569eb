import { readFileSync } from 'node:fs';
import { catalogues as pageTexts } from '../i18n/catalogues';
import { type LanguageTag, languages } from '../i18n/languages';
import type { Catalogue } from '../i18n/translator';
import { packages } from '../protocols/packages';

/** All texts of the page and of the protocols. */
export const catalogues = Object.fromEntries(
  languages.map((language) => [language, { ...pageTexts[language], ...protocolTexts(language) }]),
) as Readonly<Record<LanguageTag, Catalogue>>;

function protocolTexts(language: LanguageTag): Catalogue {
  const read = (home: string): Catalogue[string] =>
    JSON.parse(readFileSync(new URL(`words/${language}.json`, home), 'utf8'));
  const texts: Record<string, Catalogue[string]> = {};
  for (const { name, catalogue = name, home } of packages) texts[catalogue] = { ...texts[catalogue], ...read(home) };
  return texts;
}
