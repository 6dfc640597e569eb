import type { LanguageTag } from '../../engine/i18n/languages';
import { createTranslator, type Translate } from '../../engine/i18n/translator';
import type { Sentence } from '../../engine/kernel/sentence';

/** A text in every loaded language, so that it changes with the language of the page. */
export function titlesOf(
  title: Sentence | ((say: Translate) => string),
  t: Translate,
  spoken: readonly LanguageTag[],
): Readonly<Record<string, string>> {
  const textBy = typeof title === 'function' ? title : (say: Translate) => say(title);
  const titles = spoken.map((language) => [language, textBy(createTranslator(language))]);
  return { en: textBy(t), ...Object.fromEntries(titles) };
}
