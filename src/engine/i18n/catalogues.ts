import { catalogue as chinese } from './chinese-all';
import { catalogue as english } from './english-all';
import type { LanguageTag } from './languages';
import type { Catalogue } from './translator';

/**
 * All texts, uncompiled. They are listed file by file, because the command line runs in Node without a bundler and has
 * no glob imports. A test compares the lists with the folders. The page loads only one language, in two parts, and never
 * the texts of the command line.
 */
export const catalogues: Readonly<Record<LanguageTag, Catalogue>> = { en: english, 'zh-CN': chinese };
