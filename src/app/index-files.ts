import type { LanguageTag } from '../engine/i18n/languages';
import type { PackedIndex, PackedTerms } from '../features/search/model/packed-index';
import { loadBuilt } from './built/load-built';

/** The files of the index. The Chinese page always needs the Chinese terms, because the names of its protocols can have them. */
export const loadIndexFiles = (
  language: LanguageTag,
  isQueryChinese: boolean,
): Promise<readonly [PackedIndex, ...PackedTerms[]]> =>
  Promise.all([
    loadBuilt(`search-${language}`),
    loadBuilt('terms-latin'),
    ...(isQueryChinese || language !== 'en' ? [loadBuilt('terms-han')] : []),
  ]);
