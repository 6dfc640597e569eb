import type { ProtocolEntry } from '../contract/entry';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Source } from './cut';
import { cutScenario } from './front-matter';
import { type ReadScript, readParts } from './script';

/** Reads the text of a scenario. */
export function readScript<P extends ProtocolTypes>(
  source: Source,
  entries: readonly ProtocolEntry<P>[],
): ReadScript<P> {
  const cut = cutScenario(source);
  return cut.ok ? readParts({ file: source.file, parts: cut.parts, locate: cut.locate }, entries) : cut;
}
