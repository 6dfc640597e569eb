import type { LanguageTag } from './languages';
import { loadWith, type TextSource } from './load-texts';

const source: TextSource = {
  en: async () => ({ 'verb-help': (await import('./en/verb-help.json')).default }),
  'zh-CN': async () => ({ 'verb-help': (await import('./zh-CN/verb-help.json')).default }),
};

/** The help for the verbs of commands loads only with a command line. */
export const loadVerbHelpTexts = (language: LanguageTag): Promise<void> => loadWith(source, language);
