import type { Problem } from '../../../../engine/kernel/read-result';
import type { Setup } from '../../../../engine/kernel/world';
import { isRecord } from '../../../shared/fields';
import { settings } from '../../../zookeeper/explain/dialect/setup-reader';
import { readSetup } from '../../explain/dialect/setup-reader';
import { writeSetup } from '../../explain/dialect/setup-writer';
import type { Service } from '../../model/state';
import { isStandalone } from '../../model/tree/members';
import { expectedId, type Findings, type Mistake, type Note } from './findings';
import { isKnown, namesByKey } from './keys';
import type { Property } from './properties';
import { ignoredIn, readLines } from './read-lines';
import { type FileMembers, readMembers } from './read-members';
import { bare, readValue } from './read-value';

/** The most characters of a file. A real one has a few thousand. */
export const longestZooCfg = 500_000;

/** `notes` say where the simulation or ZooKeeper does not do what the file says. `ignored` are keys that mean nothing in the simulation. */
export type ReadZooCfg = { readonly notes: readonly Note[] } & (
  | { readonly ok: true; readonly setup: Setup<Service>; readonly ignored: readonly string[] }
  /** `obstacles` are reasons that no single value is to blame for. */
  | { readonly ok: false; readonly mistakes: readonly Mistake[]; readonly obstacles: readonly Note[] }
);

type Config = Readonly<Record<string, unknown>>;

/** ZooKeeperServer.DEFAULT_TICK_TIME. The usual 2000 comes from zoo_sample.cfg. */
const defaultTickTime = 3000;

/** The cluster of a zoo.cfg (QuorumPeerConfig.parseProperties), with empty disks. Clients, znodes and the network stay as in `base`. */
export function readZooCfg(text: string, base: Setup<Service>): ReadZooCfg {
  const findings: Findings = { mistakes: [], notes: [], signs: [] };
  const refused = (mistakes: readonly Mistake[], obstacles: readonly Note[] = []): ReadZooCfg => ({
    ok: false,
    mistakes: byLine(mistakes),
    obstacles,
    notes: byLine(findings.notes),
  });
  if (text.length > longestZooCfg) return refused([], [{ line: null, id: 'long', values: { most: longestZooCfg } }]);
  const { properties, kind } = readLines(text, findings);
  const members = readMembers(properties, findings);
  const config = readConfig(properties, findings);
  const ignored = ignoredIn(properties, findings);
  if (findings.mistakes.length > 0) return refused(findings.mistakes);
  const obstacles = againstMembers(members, config, properties, findings);
  if (obstacles.length > 0) return refused([], obstacles);
  if (kind === 'whole' && !properties.some(({ key }) => isKnown(key)))
    return refused([], [{ line: null, id: 'nothing', values: {} }]);
  const hasTick = kind !== 'whole' || 'tickTime' in config;
  const tickTime = config.tickTime ?? (hasTick ? settings.tickTime.initial : defaultTickTime);
  const read = readSetup(fieldsOf(members, { ...config, tickTime }, base));
  if (!read.ok) return refused(read.problems.slice(0, 1).map((problem) => mistakeOf(problem, properties)));
  const needed = isStandalone(read.value.config) ? ['dataDir'] : ['dataDir', 'initLimit', 'syncLimit'];
  const lacks = needed.filter((name) => !properties.some(({ key, value }) => key === name && value !== '0'));
  if (kind === 'whole' && lacks.length > 0)
    return refused([], [{ line: null, id: 'lacks', values: { names: lacks.join(', ') } }]);
  const about = kind === 'whole' ? [] : [{ line: null, id: kind, values: {} }];
  const doubts = findings.signs.filter(({ id }) => id !== 'others');
  return { ok: true, setup: read.value, ignored, notes: byLine([...about, ...findings.notes, ...doubts]) };
}

const byLine = <T extends { readonly line: number | null }>(list: readonly T[]): readonly T[] =>
  list.toSorted((a, b) => (a.line ?? 0) - (b.line ?? 0));

function readConfig(properties: readonly Property[], findings: Findings): Config {
  const config: Record<string, unknown> = {};
  for (const property of properties) {
    const name = namesByKey.get(property.key);
    if (name !== undefined) config[name] = readValue(name, bare(property, findings), findings);
    if (property.key === 'electionAlg' && /^\+?0*[0-24-9]/.test(property.value))
      findings.mistakes.push({ line: property.line, found: property.value, expected: expectedId('electionAlg') });
  }
  return config;
}

/** Why these servers cannot start (parseDynamicConfig), or are not all that the file means. */
function againstMembers(
  { servers }: FileMembers,
  config: Config,
  properties: readonly Property[],
  { signs }: Findings,
): readonly Note[] {
  const at = (property: Property | undefined, id: string): readonly Note[] => [
    { line: property?.line ?? null, id, values: {} },
  ];
  const named = (name: string): Property | undefined => properties.find(({ key }) => key === name);
  const observer = servers.find(({ isObserver }) => isObserver);
  const voters = servers.filter(({ isObserver }) => !isObserver).length;
  const mayBeAlone = config.standaloneEnabled !== 'off';
  if (servers.length === 0 && named('dynamicConfigFile')) return at(named('dynamicConfigFile'), 'dynamic');
  if (servers.length < 2 && signs.length > 0) return [...at(undefined, 'alone'), ...signs];
  if (voters === 0 && observer !== undefined) return at(observer, 'onlyObservers');
  if (voters === 0 && !mayBeAlone) return at(named('standaloneEnabled'), 'noServers');
  return voters === 1 && mayBeAlone && observer !== undefined ? at(observer, 'observer') : [];
}

function fieldsOf({ servers: listed, groups, weights }: FileMembers, given: Config, base: Setup<Service>): Config {
  const members = listed.length > 0 ? listed : [{ id: 1, isObserver: false }];
  const ids = (isObserver: boolean): readonly number[] =>
    members.flatMap((member) => (member.isObserver === isObserver ? member.id : []));
  const spares = base.config.spares.filter((spare) => listed.length > 0 && members.every(({ id }) => id !== spare));
  const names = [...members.map(({ id }) => id), ...spares].map((id) => `S${id}`);
  const { disks: _, clients, ...fields } = writeSetup(base);
  const { commitLogFloor, syncRule, safeTruncation, initialCounter } = base.config;
  // A scenario answers all four-letter words by default, and a real server only `srvr`.
  const whitelist = given.whitelist === null ? undefined : (given.whitelist ?? []);
  const config = { commitLogFloor, syncRule, safeTruncation, initialCounter, ...given, whitelist, weights };
  return {
    ...fields,
    servers: ids(false),
    observers: ids(true),
    spares,
    start: 'all',
    clients: isRecord(clients) ? withServers(clients, names) : clients,
    config: groups.length > 0 ? { ...config, groups } : config,
  };
}

/** A client forgets the servers that are gone. If none is left, it uses all. */
function withServers(clients: Readonly<Record<string, unknown>>, names: readonly string[]): unknown {
  const entries = Object.entries(clients).map(([name, given]) => {
    const { servers, ...options } = isRecord(given) ? given : {};
    const left = [servers].flat().filter((server) => names.includes(String(server)));
    return [name, left.length > 0 ? { ...options, servers: left } : options];
  });
  return Object.fromEntries(entries);
}

/** Each value fits by now. So a problem of the front matter is about the groups, or about both session timeouts. */
function mistakeOf({ path: [, name], found, expected }: Problem, properties: readonly Property[]): Mistake {
  const blame = (start: string, text: string): Mistake | undefined => {
    const property = properties.findLast(({ key }) => key.startsWith(start));
    return property && { line: property.line, found: property.value, expected: expectedId(text) };
  };
  const blamed =
    name === 'groups'
      ? blame('group.', 'groups')
      : name === 'minSessionTimeout'
        ? (blame('maxSessionTimeout', 'longest') ?? blame(name, 'shortest'))
        : undefined;
  return blamed ?? { line: 1, found, expected };
}
