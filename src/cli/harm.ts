import type { ProtocolEntry } from '../engine/contract/entry';
import type { Translate } from '../engine/i18n/translator';
import type { ProtocolTypes } from '../engine/kernel/protocol';
import { rewind } from '../engine/kernel/run';
import type { Trace } from '../engine/kernel/trace';
import { at } from '../engine/kernel/vector';

/** What has gone wrong first, in the words of the page. The name of an invariant says too little. */
export function harmIn<P extends ProtocolTypes>(
  trace: Trace<P>,
  { story }: ProtocolEntry<P>,
  words: Translate,
): readonly string[] {
  const first = at(trace.violations, 0);
  const alarm = first && story.claims(rewind(trace, first.step)).find(({ tone }) => tone === 'broken');
  return alarm ? [words(alarm.says)] : [];
}
