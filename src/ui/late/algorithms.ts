import type { Algorithm } from '../../engine/contract/algorithm';
import type { ProtocolEntry } from '../../engine/contract/entry';
import type { LanguageTag } from '../../engine/i18n/languages';
import { loadTexts } from '../../engine/i18n/load-texts';
import { assert } from '../../engine/kernel/assert';

/** How to load the algorithm of each protocol, by its id. The app fills it. */
export const algorithmLoaders = new Map<string, () => Promise<Algorithm | undefined>>();

/** A run that was observed in logs has run none of our code. */
export const hasAlgorithm = ({ protocol, continued }: ProtocolEntry): boolean =>
  continued === undefined && algorithmLoaders.has(protocol.id);

/** Loads the algorithm of a protocol that has one, with its texts. */
export async function loadAlgorithm(protocol: string, language: LanguageTag): Promise<Algorithm> {
  const algorithm = await algorithmLoaders.get(protocol)?.();
  assert(algorithm !== undefined, 'a package with algorithms has one for each protocol');
  await loadTexts(language);
  return algorithm;
}
