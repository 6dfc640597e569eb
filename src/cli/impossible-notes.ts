import { impossibleStart } from '../engine/contract/answers';
import type { Translate } from '../engine/i18n/translator';
import type { ProtocolTypes } from '../engine/kernel/protocol';
import type { Script } from '../engine/scenario/script';

/** Warns about the disks of a scenario that runs, although no real cluster can have them. */
export async function impossibleNotes(
  { entry, setup, file }: Script<ProtocolTypes>,
  t: Translate,
): Promise<readonly string[]> {
  const found = impossibleStart(entry, await entry.answers?.(), setup);
  return found.map(({ reason }) => t('cli.impossibleStart', { file, reason: t(reason) }));
}
