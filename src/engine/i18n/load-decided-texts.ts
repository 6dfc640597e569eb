import type { LanguageTag } from './languages';
import { loadWith, type TextSource } from './load-texts';

const source: TextSource = {
  en: async () => ({ decided: (await import('./en/decided.json')).default }),
  'zh-CN': async () => ({ decided: (await import('./zh-CN/decided.json')).default }),
};

/** The texts about the moment of a decision load only with the checker. */
export const loadDecidedTexts = (language: LanguageTag): Promise<void> => loadWith(source, language);
