import type { LanguageTag } from '../../../engine/i18n/languages';
import { addTextSource, loadTexts, textSourceOf } from '../../../engine/i18n/load-texts';
import type { CompiledCatalogue } from '../../../engine/i18n/translator';
import { catalogue as etcd } from '../etcd/say';
import { sharedCatalogue } from '../model/sentences';
import { catalogue as zookeeper } from '../zookeeper/say';

const files = import.meta.glob<CompiledCatalogue[string]>('../*/words/*.json', { import: 'default' });
const catalogueOfFolder: Readonly<Record<string, string>> = { etcd, zookeeper };
const source = textSourceOf(files, (path) => catalogueOfFolder[path.split('/')[1] ?? ''] ?? sharedCatalogue);

export function loadLogTexts(language: LanguageTag): Promise<void> {
  addTextSource(source);
  return loadTexts(language);
}
