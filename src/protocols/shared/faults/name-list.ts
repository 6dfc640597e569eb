import type { ProcessId } from '../../../engine/kernel/ids';
import type { Facts, ProtocolTypes } from '../../../engine/kernel/protocol';
import { nameIn, type World } from '../../../engine/kernel/world';

/** The values for "A, B and C". With more than `most` processes, they are for "A and 4 others". */
export function nameList<P extends ProtocolTypes>(
  world: World<P>,
  key: string,
  ids: readonly ProcessId[],
  most: number,
): Facts {
  const names = ids.map((id) => nameIn(world, id));
  const isLong = names.length > most;
  return {
    [key]: isLong ? names.slice(0, 1) : names.slice(0, -1),
    [`${key}Last`]: isLong ? names.length - 1 : (names.at(-1) ?? ''),
    [`${key}Form`]: isLong ? 'long' : names.length === 1 ? 'one' : 'list',
  };
}
