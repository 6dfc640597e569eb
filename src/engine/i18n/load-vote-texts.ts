import type { LanguageTag } from './languages';
import { addTextSource, loadTexts, type TextSource } from './load-texts';

const source: TextSource = {
  en: async () => ({ votes: (await import('./en/votes.json')).default }),
  'zh-CN': async () => ({ votes: (await import('./zh-CN/votes.json')).default }),
};

/** The texts about the votes of a lecture load only with the form of homework. */
export function loadVoteTexts(language: LanguageTag): Promise<void> {
  addTextSource(source);
  return loadTexts(language);
}
