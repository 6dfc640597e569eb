import type { LanguageTag } from '../i18n/languages';
import { assert } from '../kernel/assert';
import type { Cluster } from './before-joins';
import { asRead } from './front-matter-text';
import type { ScenarioSource } from './registry';
import { resizedId } from './resized-id';

const [smallest, largest] = [3, 9];
const mostNonVoters = 9;

/** The new cluster takes over what this does not name. */
export interface ClusterChange {
  readonly count?: number;
  readonly nonVoters?: number;
  /** The key of a switch to turn on or off. */
  readonly toggled?: string;
}

const clampSize = (count: number): number => Math.max(smallest, Math.min(largest, count));

/** The size to which − or + leads, also from outside their range. Null if there is none. */
export function nextSize(count: number, way: -1 | 1): number | null {
  const next = clampSize(count + way);
  return Math.sign(next - count) === way ? next : null;
}

/** Like the run of a tab: a cluster without a fault that opens before its one request. */
export function resizedCluster(
  { entry: { protocol, dialect, sizing }, setup }: Cluster,
  change: ClusterChange,
): ScenarioSource {
  assert(sizing !== undefined, 'only a protocol with a sizing offers other sizes');
  const { of, count: oldCount } = sizing.sizeOf(setup);
  const count = change.count ?? clampSize(oldCount);
  const { nonVoters, switches = [] } = sizing;
  const turnedOn = switches
    .filter(({ key, isOn }) => isOn(setup) !== (key === change.toggled))
    .filter(({ excludesNonVoters }) => !(excludesNonVoters && change.nonVoters));
  const extra = turnedOn.some(({ excludesNonVoters }) => excludesNonVoters)
    ? 0
    : Math.min(mostNonVoters, change.nonVoters ?? nonVoters?.countIn(setup) ?? 0);
  const others = nonVoters && extra > 0 ? { of: nonVoters.of, count: extra } : null;
  const { fields, joiners = [], request } = sizing.resized(dialect.writeSetup(setup));
  const { config: kept, ...roles } = fields;
  const config = { ...kept, ...Object.fromEntries(turnedOn.map(({ key, value }) => [key, value])) };
  const acts = [...joiners.map((name) => `start ${name}`), request];
  return {
    id: resizedId,
    parts: {
      fields: asRead({
        title: titleOf([{ of, count }, ...(others ? [others] : [])]),
        protocol: protocol.id,
        opens: acts.length,
        ...roles,
        [of]: count,
        ...(others && { [others.of]: others.count }),
        // The text of a scenario cannot have an empty map here.
        ...(Object.keys(config).length > 0 && { config }),
      }),
      firstLine: 1,
      lines: ['run settled', ...acts.flatMap((act) => [act, 'run settled'])],
    },
  };
}

const chineseNames = {
  servers: '台服务器',
  acceptors: '个接受者',
  participants: '个参与者',
  observers: '台 Observer ',
  learners: '台 Learner ',
};

interface Members {
  readonly of: keyof typeof chineseNames;
  readonly count: number;
}

/** A scenario has its title in every language, but the page has loaded the texts of only one. */
const titleOf = (members: readonly Members[]): Readonly<Record<LanguageTag, string>> => ({
  en: `A cluster with ${members.map(({ of, count }) => `${count} ${count === 1 ? of.slice(0, -1) : of}`).join(' and ')}`,
  'zh-CN': `${members.map(({ of, count }) => `${count} ${chineseNames[of]}`).join('加 ')}的集群`,
});
