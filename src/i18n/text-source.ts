import type { LanguageTag } from './languages';
import type { TextSource } from './load-texts';
import type { CompiledCatalogue } from './translator';

type Files = Readonly<Record<string, () => Promise<CompiledCatalogue[string]>>>;

/** The texts of several folders, from files that are named after their language. */
export function textSourceOf(files: Files, catalogueOf: (path: string) => string): TextSource {
  const loadIn = (language: LanguageTag) => async (): Promise<CompiledCatalogue> => {
    const own = Object.entries(files).filter(([path]) => path.endsWith(`/${language}.json`));
    return Object.fromEntries(await Promise.all(own.map(async ([path, load]) => [catalogueOf(path), await load()])));
  };
  return { en: loadIn('en'), 'zh-CN': loadIn('zh-CN') };
}
