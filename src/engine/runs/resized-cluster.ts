import type { LanguageTag } from '../i18n/languages';
import { assert } from '../kernel/assert';
import type { ClusterSize } from '../kernel/sizing';
import type { Cluster } from './before-joins';
import { asRead } from './front-matter-text';
import type { ScenarioSource } from './registry';

/** The id of a scenario that − or + has made. */
export const resizedId = 'resized-cluster';

const [smallest, largest] = [3, 9];

/** The size to which − or + leads, also from outside their range. Null if there is none. */
export function nextSize(count: number, way: -1 | 1): number | null {
  const next = Math.max(smallest, Math.min(largest, count + way));
  return Math.sign(next - count) === way ? next : null;
}

/** Like the run of a tab: a cluster without a fault that opens before its one request. */
export function resizedCluster(
  { entry: { protocol, dialect, sizing }, setup }: Cluster,
  count: number,
): ScenarioSource {
  assert(sizing !== undefined, 'only a protocol with a sizing offers other sizes');
  const { of } = sizing.sizeOf(setup);
  const { fields, joiners = [], request } = sizing.resized(dialect.writeSetup(setup));
  const { config = {}, ...roles } = fields;
  const acts = [...joiners.map((name) => `start ${name}`), request];
  return {
    id: resizedId,
    parts: {
      fields: asRead({
        title: titleOf({ of, count }),
        protocol: protocol.id,
        opens: acts.length,
        ...roles,
        [of]: count,
        // The text of a scenario cannot have an empty map here.
        ...(Object.keys(config).length > 0 && { config }),
      }),
      firstLine: 1,
      lines: ['run settled', ...acts.flatMap((act) => [act, 'run settled'])],
    },
  };
}

/** A scenario has its title in every language, but the page has loaded the texts of only one. */
const titleOf = ({ of, count }: ClusterSize): Readonly<Record<LanguageTag, string>> => ({
  en: `A cluster with ${count} ${of}`,
  'zh-CN': `${count} ${{ servers: '台服务器', acceptors: '个接受者', participants: '个参与者' }[of]}的集群`,
});
