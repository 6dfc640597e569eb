import type { LanguageTag } from './languages';
import { loadWith, type TextSource } from './load-texts';

const source: TextSource = {
  en: async () => ({ votes: (await import('./en/votes.json')).default }),
  'zh-CN': async () => ({ votes: (await import('./zh-CN/votes.json')).default }),
};

/** The texts about the votes of a lecture load only with the form of homework. */
export const loadVoteTexts = (language: LanguageTag): Promise<void> => loadWith(source, language);
