import type { LanguageTag } from '../../i18n/languages';
import { createTranslator, type Translate } from '../../i18n/translator';
import type { Sentence } from '../../kernel/describe';

/** The name of the cluster in every loaded language, so that it changes with the language of the page. */
export function titlesOf(
  title: Sentence,
  t: Translate,
  spoken: readonly LanguageTag[],
): Readonly<Record<string, string>> {
  const titles = spoken.map((language) => [language, createTranslator(language)(title)]);
  return { en: t(title), ...Object.fromEntries(titles) };
}
