import type { ProtocolEntry } from '../engine/contract/entry';
import type { Translate } from '../engine/i18n/translator';
import type { ProtocolTypes } from '../engine/kernel/protocol';
import { revisionOf } from '../engine/kernel/revision';
import type { Trace } from '../engine/kernel/trace';
import { mendedMistakeIn } from '../engine/trace-formats/mended-mistake';

/** A line for standard error, if the run of a file contains a mistake that today's engine does not make. */
export function mendedNote(
  file: string,
  { trace, entry }: { readonly trace: Trace<ProtocolTypes>; readonly entry: ProtocolEntry },
  words: Translate,
): readonly string[] {
  const mistake = mendedMistakeIn(trace, entry);
  if (mistake === null) return [];
  const values = { file, revision: revisionOf(trace.setup), step: mistake.step + 1, reason: words(mistake.reason) };
  return [words('cli.mended', values)];
}
