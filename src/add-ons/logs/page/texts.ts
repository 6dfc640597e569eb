import type { LanguageTag } from '../../../i18n/languages';
import { addTextSource, loadTexts, type TextSource } from '../../../i18n/load-texts';
import type { CompiledCatalogue } from '../../../i18n/translator';
import { sharedCatalogue } from '../../../logs/sentences';

const files = import.meta.glob<CompiledCatalogue[string]>(
  ['../../../logs/words/*.json', '../../../protocols/*-logs/words/*.json'],
  {
    import: 'default',
  },
);

const loadIn = (language: LanguageTag) => async (): Promise<CompiledCatalogue> => {
  const own = Object.entries(files).filter(([path]) => path.endsWith(`/${language}.json`));
  const catalogueOf = (path: string): string => /[\w-]+-logs/.exec(path)?.[0] ?? sharedCatalogue;
  return Object.fromEntries(await Promise.all(own.map(async ([path, load]) => [catalogueOf(path), await load()])));
};

const source: TextSource = { en: loadIn('en'), 'zh-CN': loadIn('zh-CN') };

export function loadLogTexts(language: LanguageTag): Promise<void> {
  addTextSource(source);
  return loadTexts(language);
}
