import { allPoints, type CrashPoint, type CrashRole, type CrashTable, roleOf } from '../../contract/crash-point';
import type { ProtocolEntry } from '../../contract/entry';
import type { AnyWorld } from '../any-trace';

/** Null if the protocol has no crash points. */
export const loadCrashTable = async ({ crashPoints }: ProtocolEntry): Promise<CrashTable | null> =>
  typeof crashPoints === 'function' ? download(crashPoints) : (crashPoints ?? null);

const downloaded = new WeakMap<object, CrashTable>();

/** Even a second `import()` of a file waits for a new task, which can come after the next frame. */
async function download(load: () => Promise<CrashTable>): Promise<CrashTable> {
  const table = downloaded.get(load) ?? (await load());
  downloaded.set(load, table);
  return table;
}

/** The points that differ in this cluster, with the names that they have there. */
export const listPoints = (table: CrashTable, world: AnyWorld, role: CrashRole = 'leader'): readonly CrashPoint[] =>
  allPoints(table)
    .filter((point) => roleOf(point) === role && !point.sameAs?.(world))
    .map((point) => ({
      ...point,
      name: point.nameIn?.(world) ?? point.name,
      varies: point.varies === true && !point.isCertainIn?.(world),
    }));

/** The listed point that stands for this id. */
export function findPoint(table: CrashTable, world: AnyWorld, id: string): CrashPoint | null {
  const listedId =
    allPoints(table)
      .find((point) => point.id === id)
      ?.sameAs?.(world) ?? id;
  return listPoints(table, world, roleOfId(table, id)).find((point) => point.id === listedId) ?? null;
}

export const roleOfId = ({ followers }: CrashTable, id: string): CrashRole =>
  followers?.points.some((point) => point.id === id) ? 'follower' : 'leader';
