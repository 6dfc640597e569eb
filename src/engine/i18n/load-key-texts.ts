import type { LanguageTag } from './languages';
import { loadWith, type TextSource } from './load-texts';

const source: TextSource = {
  en: async () => ({ keys: (await import('./en/keys.json')).default }),
  'zh-CN': async () => ({ keys: (await import('./zh-CN/keys.json')).default }),
};

/** The texts of the list of keys load only with it. */
export const loadKeyTexts = (language: LanguageTag): Promise<void> => loadWith(source, language);
