import type { LanguageTag } from '../../../i18n/languages';
import { addTextSource, loadTexts, textSourceOf } from '../../../i18n/load-texts';
import type { CompiledCatalogue } from '../../../i18n/translator';
import { sharedCatalogue } from '../../../logs/sentences';

const files = import.meta.glob<CompiledCatalogue[string]>(
  ['../../../logs/words/*.json', '../../../protocols/*-logs/words/*.json'],
  {
    import: 'default',
  },
);
const source = textSourceOf(files, (path) => /[\w-]+-logs/.exec(path)?.[0] ?? sharedCatalogue);

export function loadLogTexts(language: LanguageTag): Promise<void> {
  addTextSource(source);
  return loadTexts(language);
}
