import type { LanguageTag } from './languages';
import { loadWith, type TextSource } from './load-texts';

// The command line prints this view too, and Node cannot import a JSON file on demand in the way that Vite does.
const source: TextSource = {
  en: async () => (await import('./english-network')).englishNetwork,
  'zh-CN': async () => (await import('./chinese-network')).chineseNetwork,
};

/** The texts of the view Network load only with it. */
export const loadNetworkTexts = (language: LanguageTag): Promise<void> => loadWith(source, language);
