import type { ProtocolEntry } from '../contract/entry';
import type { LanguageTag } from '../i18n/languages';
import { assert } from '../kernel/assert';
import { readParts } from '../scenario/script';
import type { Cluster } from './before-joins';
import { asRead } from './front-matter-text';
import { changedNetwork, isDefaultNetwork, type NetworkChange, networkFields, type Preset } from './network';
import { playablePart } from './playable-part';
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
  /** A value of the protocol's choice. */
  readonly chosen?: string;
  readonly network?: NetworkChange;
}

const clampSize = (count: number): number => Math.max(smallest, Math.min(largest, count));

/** The size to which − or + leads, also from outside their range. Null if there is none. */
export function nextSize(count: number, way: -1 | 1): number | null {
  const next = clampSize(count + way);
  return Math.sign(next - count) === way ? next : null;
}

/** Like the run of a tab: a cluster without a fault that opens before its one request. */
export function resizedCluster(cluster: Cluster, change: ClusterChange): ScenarioSource {
  const { entry, setup } = cluster;
  const { protocol, dialect, sizing } = entry;
  assert(sizing !== undefined, 'only a protocol with a sizing offers other sizes');
  const old = sizing.sizeOf?.(setup);
  const size = old && { of: old.of, count: change.count ?? clampSize(old.count) };
  const network = changedNetwork(cluster, change.network);
  const { timing, config: times } = networkFields(entry, network);
  const { nonVoters, switches = [], choice } = sizing;
  const chosen = choice && change.chosen !== undefined && { [choice.key]: change.chosen };
  const needed = choice?.needs[change.chosen ?? ''];
  const turnedOn = switches
    .filter(({ key, isOn }) => key === needed || isOn(setup) !== (key === change.toggled))
    .filter(({ excludesNonVoters }) => !(excludesNonVoters && change.nonVoters));
  const extra = turnedOn.some(({ excludesNonVoters }) => excludesNonVoters)
    ? 0
    : Math.min(mostNonVoters, change.nonVoters ?? nonVoters?.countIn(setup) ?? 0);
  const others = nonVoters && extra > 0 ? { of: nonVoters.of, count: extra } : null;
  const { fields, joiners = [], request } = sizing.resized(dialect.writeSetup(setup));
  const { config: kept, ...roles } = fields;
  const config = {
    ...kept,
    ...chosen,
    ...times,
    ...Object.fromEntries(turnedOn.map(({ key, value }) => [key, value])),
  };
  const acts = [...joiners.map((name) => `start ${name}`), request];
  const source: ScenarioSource = {
    id: resizedId,
    parts: {
      fields: asRead({
        title: titleOf([size ?? { of: 'services', count: setup.processes.length }, ...(others ? [others] : [])]),
        protocol: protocol.id,
        opens: acts.length,
        ...roles,
        ...(size && { [size.of]: size.count }),
        ...(others && { [others.of]: others.count }),
        // The text of a scenario cannot have an empty map here.
        ...(Object.keys(timing).length > 0 && { timing }),
        ...(Object.keys(config).length > 0 && { config }),
      }),
      firstLine: 1,
      lines: ['run settled', ...acts.flatMap((act) => [act, 'run settled'])],
    },
  };
  return isDefaultNetwork(entry, network) ? source : playablePart(source, entry);
}

/** What the view Network starts when the user chooses a preset and a loss in the run of a tab. */
export function clusterWithPreset(
  tabRun: ScenarioSource,
  entries: readonly ProtocolEntry[],
  preset: Preset,
  loss = 0,
): ScenarioSource {
  return resizedCluster(clusterOf(tabRun, entries), { network: { preset, loss } });
}

export function clusterOf({ id, parts }: ScenarioSource, entries: readonly ProtocolEntry[]): Cluster {
  const read = readParts({ file: id, parts }, entries);
  assert(read.ok, 'a shipped run has no mistakes');
  return read.script;
}

const chineseNames = {
  servers: '台服务器',
  acceptors: '个接受者',
  participants: '个参与者',
  services: '个服务',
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
