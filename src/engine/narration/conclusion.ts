import type { ProtocolEntry } from '../contract/entry';
import type { Claim } from '../contract/story';
import type { LanguageTag } from '../i18n/languages';
import { createTranslator } from '../i18n/translator';
import { last } from '../kernel/vector';
import type { AnyTrace } from '../runs/any-trace';
import { tell } from '../story/telling';
import { lastClaim } from './last-claim';
import { noHarm } from './no-harm';

/**
 * How a run stands at the end of `trace`: a headline in `says`, and the line below it in `because`. Null if its story has
 * no sentence yet. For an earlier step, pass the run up to that step.
 */
export function conclusionOf(trace: AnyTrace, entry: ProtocolEntry, language: LanguageTag): Claim | null {
  const telling = tell(trace, entry.story);
  const newest = last(telling.scenes)?.claim;
  if (newest === undefined) return null;
  const claim = lastClaim({ past: trace, entry, told: newest, telling, chosen: null }, createTranslator(language));
  return noHarm(claim, trace, entry);
}
