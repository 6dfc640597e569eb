import { allPoints, roleOf } from '../../../engine/contract/crash-point';
import type { ProtocolEntry } from '../../../engine/contract/entry';
import type { Tool } from '../../../engine/contract/search-hints';
import type { Translate } from '../../../engine/i18n/translator';
import { loadCrashTable } from '../../../engine/runs/crash-points/list';
import type { ScenarioSource } from '../../../engine/runs/registry';

/** Each crash point of each protocol that has one of these healthy runs. A run without a protocol has the first one. */
export async function crashPointTools(
  entries: readonly ProtocolEntry[],
  healthyRuns: readonly ScenarioSource[],
): Promise<readonly Tool[]> {
  const tables = await Promise.all(entries.map(loadCrashTable));
  return entries.flatMap(({ protocol: { id: protocol }, portrait }, i) => {
    const run = healthyRuns.find(({ parts }) => (parts.fields.protocol ?? entries[0]?.protocol.id) === protocol)?.id;
    const table = tables[i];
    if (run === undefined || !table) return [];
    return allPoints(table).map(
      (point): Tool => ({
        id: `overview-crash-${protocol}-${point.id}`,
        crashPoint: { id: point.id, name: point.name, role: roleOf(point), protocol, run },
        labelId: roleOf(point) === 'leader' ? 'crash-points.found' : `crash-points.found.${table.followers?.role}`,
        aboutId: 'crash-points.found.about',
        nameIds: [`${portrait.catalogue}.name.${protocol}`],
        isOnlyFound: true,
      }),
    );
  });
}

/** Several protocols have crash points of the same name, so their labels name the protocol. */
export const toolLabel = ({ labelId, nameIds = [], crashPoint }: Tool, t: Translate): string =>
  t(labelId, crashPoint && { name: t(crashPoint.name), protocol: nameIds.map((id) => t(id)).join() });
