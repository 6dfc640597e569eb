import type { LanguageTag } from './languages';
import { loadWith, type TextSource } from './load-texts';

const source: TextSource = {
  en: async () => ({ network: (await import('./en/network.json')).default }),
  'zh-CN': async () => ({ network: (await import('./zh-CN/network.json')).default }),
};

/** The texts of the view Network load only with it. */
export const loadNetworkTexts = (language: LanguageTag): Promise<void> => loadWith(source, language);
