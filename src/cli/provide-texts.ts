import { languages } from '../engine/i18n/languages';
import { provideTexts } from '../engine/i18n/translator';
import { catalogues } from './catalogues';
import { compile } from './load-texts';

// In Node, importing this file provides all texts in all languages.
for (const language of languages) provideTexts(language, catalogues[language], compile);
