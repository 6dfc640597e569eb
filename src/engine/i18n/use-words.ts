import { createContext, useContext, useSyncExternalStore } from 'react';
import type { LanguageTag } from './languages';
import { createTranslator, onTexts, type Translate } from './translator';

/** The texts in the user's language. The app provides them. Tests without a provider get English. */
export const WordsContext = createContext<Translate>(createTranslator('en'));

/** The language of those texts. */
export const LanguageContext = createContext<LanguageTag>('en');

/** `const t = useWords(); t('stage.quorum', { need: 3 })`. */
export const useWords = (): Translate => useContext(WordsContext);

/** The translator for the context. It is a new object when the language gets more texts, so that React renders them again. */
export function useWordsOf(language: LanguageTag): Translate {
  const speak = (): Translate => createTranslator(language);
  return useSyncExternalStore(onTexts, speak, speak);
}
