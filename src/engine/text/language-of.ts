/** Japanese and Korean come first, because their texts can have Han characters too. */
const scripts = [
  ['ja', /[\p{Script=Hiragana}\p{Script=Katakana}]{2}|\p{Script=Han}\p{Script=Hiragana}/u],
  ['ko', /\p{Script=Hangul}/u],
  ['zh', /\p{Script=Han}/u],
] as const;

/** Common words of English that its neighbours lack. German has "was" and "will", and Dutch has "is" and "of". */
const englishWord =
  /(?:^|\P{L})(?:the|and|with|that|this|which|what|who|why|how|when|does|can|cannot|yes|not|its|from)(?!\p{L})/iu;

/** A single sign, as in `5 µs`, is no word. */
const wordBeyondAscii = /(?=[a-z]{0,2}[^\P{L}a-z])\p{L}{3}/iu;

/** Fewer words are often a name or a term, which Chinese texts leave as it is. */
const threeWords = /\p{L}{2} \p{L}{2,} \p{L}{2}/u;

/**
 * The attribute `lang` of a text that a user has written: undefined if the language of the page fits, and empty if the language
 * is unknown. A text with any Han character is Chinese, because Chinese voices read English and English voices skip Chinese.
 * What a file has `stated` counts only for other scripts, because office programs state the language of their menus.
 */
export function languageOf(text: string, pageLanguage: string, stated?: string): string | undefined {
  const language =
    scripts.find(([, script]) => script.test(text))?.[0] ?? alphabeticLanguage(text, pageLanguage, stated);
  return language !== undefined && primaryOf(language) === primaryOf(pageLanguage) ? undefined : language;
}

function alphabeticLanguage(text: string, pageLanguage: string, stated: string | undefined): string | undefined {
  if (stated && !hasOwnScript(stated)) return stated;
  if (englishWord.test(text)) return 'en';
  return wordBeyondAscii.test(text) || (hasOwnScript(pageLanguage) && threeWords.test(text)) ? '' : undefined;
}

const primaryOf = (language: string): string => language.toLowerCase().replace(/-.*/, '');

const hasOwnScript = (language: string): boolean => scripts.some(([tag]) => tag === primaryOf(language));
