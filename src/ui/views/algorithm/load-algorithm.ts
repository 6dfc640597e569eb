import type { Algorithm } from '../../../engine/contract/algorithm';
import type { LanguageTag } from '../../../engine/i18n/languages';
import { assert } from '../../../engine/kernel/assert';
import { partLoader } from '../../panels/part-loader';

/** Loads the algorithm of a protocol that has one, with its texts. */
export async function loadAlgorithm(protocol: string, language: LanguageTag): Promise<Algorithm> {
  const algorithm = (await partLoader.load('algorithms', protocol, language))?.algorithms[protocol];
  assert(algorithm !== undefined, 'a package with algorithms has one for each protocol');
  return algorithm;
}
