import type { LanguageTag } from './languages';
import { type CompiledCatalogue, provideTexts } from './translator';

type Load = () => Promise<CompiledCatalogue>;
export type TextSource = Readonly<Record<LanguageTag, Load>>;

/** The texts for the stage and for acts, and those of each protocol that has loaded. */
const sources: TextSource[] = [
  {
    en: async () => (await import('./english')).english,
    'zh-CN': async () => (await import('./chinese')).chinese,
  },
];
const forDialogs: TextSource = {
  en: async () => (await import('./english-later')).englishLater,
  'zh-CN': async () => (await import('./chinese-later')).chineseLater,
};
const forExports: TextSource = {
  en: async () => ({ export: (await import('./en/export.json')).default }),
  'zh-CN': async () => ({ export: (await import('./zh-CN/export.json')).default }),
};
const forNotations: TextSource = {
  en: async () => ({ notation: (await import('./en/notation.json')).default }),
  'zh-CN': async () => ({ notation: (await import('./zh-CN/notation.json')).default }),
};
const forRows: TextSource = {
  en: async () => ({ rows: (await import('./en/rows.json')).default }),
  'zh-CN': async () => ({ rows: (await import('./zh-CN/rows.json')).default }),
};
const forCrashPoints: TextSource = {
  en: async () => ({ 'crash-points': (await import('./en/crash-points.json')).default }),
  'zh-CN': async () => ({ 'crash-points': (await import('./zh-CN/crash-points.json')).default }),
};
const loading = new Map<Load, Promise<void>>();

type Files = Readonly<Record<string, () => Promise<CompiledCatalogue[string]>>>;

/** The texts in files that are named after their language. */
export function textSourceOf(files: Files, catalogueOf: (path: string) => string): TextSource {
  const loadIn = (language: LanguageTag) => async (): Promise<CompiledCatalogue> => {
    const own = Object.entries(files).filter(([path]) => path.endsWith(`/${language}.json`));
    return Object.fromEntries(await Promise.all(own.map(async ([path, load]) => [catalogueOf(path), await load()])));
  };
  return { en: loadIn('en'), 'zh-CN': loadIn('zh-CN') };
}

/** From now on `loadTexts` also loads the texts of this source, such as those of a protocol. */
export function addTextSource(source: TextSource): void {
  if (!sources.includes(source)) sources.push(source);
}

/** Loads all texts of a language. Rejects if one of them is not available. */
export async function loadTexts(language: LanguageTag): Promise<void> {
  await Promise.all([...sources, forDialogs].map((source) => source[language]).map(loadInto(language)));
}

/** Loads the same, without the texts of dialogs. */
export async function loadFirstTexts(language: LanguageTag): Promise<void> {
  await Promise.all(sources.map((source) => source[language]).map(loadInto(language)));
}

/** The texts of reports, figures and handouts load only with their dialog. */
export const loadExportTexts = (language: LanguageTag): Promise<void> => loadWith(forExports, language);

/** The texts about the notations of histories load only with their screen. */
export const loadNotationTexts = (language: LanguageTag): Promise<void> => loadWith(forNotations, language);

/** The texts about typed logs load only with the editor of the start. */
export const loadRowTexts = (language: LanguageTag): Promise<void> => loadWith(forRows, language);

/** The texts of the panel of crash points load only with it. */
export const loadCrashPointTexts = (language: LanguageTag): Promise<void> => loadWith(forCrashPoints, language);

export function loadWith(source: TextSource, language: LanguageTag): Promise<void> {
  addTextSource(source);
  return loadTexts(language);
}

const loadInto =
  (language: LanguageTag) =>
  (load: Load): Promise<void> => {
    const known = loading.get(load) ?? provide(language, load);
    loading.set(load, known);
    return known;
  };

async function provide(language: LanguageTag, load: Load): Promise<void> {
  try {
    provideTexts(language, await load());
  } catch (error) {
    // Another attempt may succeed when the network is back.
    loading.delete(load);
    throw error;
  }
}
