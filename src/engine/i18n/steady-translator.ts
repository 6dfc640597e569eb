import type { LanguageTag } from './languages';
import { createTranslator, hasText, type Translate } from './translator';

const known = new Map<LanguageTag, { readonly translate: Translate; readonly missed: ReadonlySet<string> }>();

/** A translator as the key of a costly cache. It stays the same until the language gets a text that it has missed. */
export function steadyTranslator(language: LanguageTag): Translate {
  const old = known.get(language);
  if (old && ![...old.missed].some((id) => hasText(language, id))) return old.translate;
  const missed = new Set<string>();
  const note = (said: Parameters<Translate>[0]): void => {
    const id = typeof said === 'string' ? said : said.id;
    if (!hasText(language, id)) missed.add(id);
    if (typeof said !== 'string') Object.values(said.parts ?? {}).forEach(note);
  };
  const translate: Translate = (said, values) => {
    note(said);
    return createTranslator(language)(said, values);
  };
  known.set(language, { translate, missed });
  return translate;
}
