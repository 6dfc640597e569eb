import type { LanguageTag } from './languages';
import { loadWith, type TextSource } from './load-texts';

const source: TextSource = {
  en: async () => ({ experiments: (await import('./en/experiments.json')).default }),
  'zh-CN': async () => ({ experiments: (await import('./zh-CN/experiments.json')).default }),
};

/** The texts of experiments load only with a chart. */
export const loadExperimentTexts = (language: LanguageTag): Promise<void> => loadWith(source, language);
