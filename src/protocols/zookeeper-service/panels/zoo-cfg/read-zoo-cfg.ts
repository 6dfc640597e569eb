import type { Problem } from '../../../../kernel/dialect';
import type { Setup } from '../../../../kernel/world';
import { isRecord } from '../../../shared/fields';
import { readSetup } from '../../explain/dialect/setup-reader';
import { writeSetup } from '../../explain/dialect/setup-writer';
import type { Member } from '../../model/calls';
import { defaultFeatures, type Feature, type Service } from '../../model/state';
import { isStandalone } from '../../model/tree/members';
import { isIgnored, keyOf, numberKeys, renamed, wordsOf } from './keys';

/** `line` counts from 1. `expected` is as in the problems of a scenario. */
export interface Mistake {
  readonly line: number;
  readonly found: string;
  readonly expected: string;
}

/** `ignored` are keys that mean nothing in the simulation. ZooKeeper does not start without those in `lacks`. */
export type ReadZooCfg =
  | { readonly ok: true; readonly setup: Setup<Service>; readonly ignored: readonly string[] }
  | { readonly ok: false; readonly mistakes: readonly Mistake[]; readonly lacks?: readonly string[] };

/** What a line sets, and where that goes in the front matter of a scenario. */
type Setting = { readonly line: number; readonly key: string; readonly text: string } & Meaning;
type Meaning =
  | { readonly type: 'server'; readonly member: Member }
  | { readonly type: 'group'; readonly ids: readonly number[] }
  | { readonly type: 'weight' | 'config'; readonly name: string; readonly value: unknown }
  | { readonly type: 'ignored' };
type Fault = Omit<Mistake, 'line'>;

const own = (name: string): string => `zookeeper.service.panel.zoo-cfg.expected.${name}`;
/** ZooKeeperServer.DEFAULT_TICK_TIME. The usual 2000 comes from zoo_sample.cfg. */
const defaultTickTime = 3000;
const settingNames = [...new Set([...numberKeys, ...Object.keys(defaultFeatures), ...Object.keys(renamed)])];

/** The cluster of a zoo.cfg (QuorumPeerConfig.parseProperties), with empty disks. Clients, znodes and the network stay as in `base`. */
export function readZooCfg(text: string, base: Setup<Service>): ReadZooCfg {
  const settings: Setting[] = [];
  const mistakes: Mistake[] = [];
  for (const [i, whole] of text.split(/\r\n?|\n/).entries()) {
    const line = whole.trim();
    if (/^(?:[#!]|$)/.test(line)) continue;
    const [, key = '', value = ''] = /^([^\s=:]+)\s*[=:]\s*(.*)$/.exec(line) ?? [];
    const read = key === '' ? { found: line, expected: own('line') } : meaningOf(key, value);
    // ZooKeeper would silently take the last one.
    const earlier = settings.find((each) => each.key === key);
    if (earlier !== undefined) mistakes.push({ line: i + 1, found: key, expected: `${own('once')} ${earlier.line}` });
    else if ('expected' in read) mistakes.push({ ...read, line: i + 1 });
    else settings.push({ ...read, line: i + 1, key, text: value });
  }
  const has = (type: Setting['type']): boolean => settings.some((each) => each.type === type);
  const weight = settings.find(({ type }) => type === 'weight');
  if (mistakes.length === 0 && weight !== undefined && !has('group'))
    mistakes.push({ line: weight.line, found: weight.key, expected: own('weight') });
  if (mistakes.length > 0) return { ok: false, mistakes };
  const read = readSetup(fieldsOf(settings, base));
  if (!read.ok) {
    const found = read.problems.map((problem) => mistakeOf(problem, settings));
    return { ok: false, mistakes: found.sort((a, b) => a.line - b.line) };
  }
  const { voters, features } = read.value.config;
  const observer = settings.find((each) => each.type === 'server' && each.member.isObserver);
  if (observer !== undefined && voters.length === 1 && features.standaloneEnabled)
    return { ok: false, mistakes: [{ line: observer.line, found: observer.text, expected: own('observer') }] };
  const keys = settings.map(({ key }) => key);
  const needed = isStandalone(read.value.config) ? ['dataDir'] : ['dataDir', 'initLimit', 'syncLimit'];
  const lacks = needed.filter((key) => !keys.includes(key));
  if (lacks.length > 0) return { ok: false, mistakes: [], lacks };
  // The dialog always says that folders and ports have no effect.
  const ignored = settings.flatMap(({ type, key }) => (type === 'ignored' && !/Dir$|^clientPort/.test(key) ? key : []));
  return { ok: true, setup: read.value, ignored };
}

/** A host, the ports for the quorum and for the election, the role, and the address for clients (QuorumServer). */
const address = /^(?:\[[\da-f:]+\]|[\w.-]+):(\d{1,5}):(\d{1,5})(?::(participant|observer))?(?:;(?:\S+:)?\d{1,5})?$/i;

function meaningOf(key: string, text: string): Meaning | Fault {
  const [, kind, number] = /^(server|group|weight)\.(\d{1,5})$/.exec(key) ?? [];
  const wrong = (expected: string): Fault => ({ found: text, expected });
  if (kind === 'server') {
    const [whole, quorumPort, electionPort, role] = address.exec(text) ?? [];
    if (whole === undefined) return wrong(own('server'));
    const member = { id: Number(number), isObserver: role?.toLowerCase() === 'observer' };
    return Number(quorumPort) === Number(electionPort) ? wrong(own('ports')) : { type: 'server', member };
  }
  if (kind === 'group')
    return /^\d{1,5}(:\d{1,5})*$/.test(text)
      ? { type: 'group', ids: text.split(':').map(Number) }
      : wrong(own('group'));
  if (kind === 'weight') return { type: 'weight', name: `S${Number(number)}`, value: text };
  if (key === 'electionAlg' && !/^0*3$/.test(text)) return wrong(own('electionAlg'));
  if (isIgnored(key)) return { type: 'ignored' };
  const name = settingNames.find((each) => keyOf(each) === key);
  if (name === undefined) {
    // ZooKeeper takes any name, so it never tells you about a typo.
    const meant = keysLike(key).join(', ');
    return meant === '' ? { type: 'ignored' } : { found: key, expected: `${own('name')} ${meant}` };
  }
  if (name in defaultFeatures) {
    const words = wordsOf(name as Feature);
    // ZooKeeper compares `yes` and `no` letter by letter.
    const isExact = words[0] === 'yes';
    const value = ['on', 'off'][words.indexOf(isExact ? text : text.toLowerCase())];
    if (value !== undefined) return { type: 'config', name, value };
    return wrong(isExact ? own('yes') : `scenario.oneOf ${words.join(', ')}`);
  }
  const list = text.split(',').flatMap((word) => word.trim() || []);
  // A scenario answers all four-letter words by default, and a real server only `srvr`.
  const isUsual = name === 'whitelist' ? list.includes('*') : name.endsWith('SessionTimeout') && text === '-1';
  return { type: 'config', name, value: isUsual ? undefined : name === 'whitelist' ? list : text };
}

/** The keys that begin like this one, and are about as long. */
function keysLike(key: string): readonly string[] {
  const start = (text: string): string => text.slice(0, 3).toLowerCase();
  const all = ['server.N', 'group.N', 'weight.N', ...settingNames.map(keyOf)];
  return all.filter((each) => start(each) === start(key) && Math.abs(each.length - key.length) < 2);
}

function fieldsOf(settings: readonly Setting[], base: Setup<Service>): Readonly<Record<string, unknown>> {
  const listed = settings.flatMap((each) => (each.type === 'server' ? each.member : []));
  const members = listed.length > 0 ? listed : [{ id: 1, isObserver: false }];
  const ids = (isObserver: boolean): readonly number[] =>
    members.flatMap((member) => (member.isObserver === isObserver ? member.id : [])).sort((a, b) => a - b);
  const named = (type: Setting['type']) =>
    Object.fromEntries(
      settings.flatMap((each) => ('name' in each && each.type === type ? [[each.name, each.value]] : [])),
    );
  const groups = settings.flatMap((each) => (each.type === 'group' ? [each.ids] : []));
  const spares = base.config.spares.filter((spare) => listed.length > 0 && members.every(({ id }) => id !== spare));
  const names = [...members.map(({ id }) => id), ...spares].map((id) => `S${id}`);
  const { disks: _, clients, ...fields } = writeSetup(base);
  const { commitLogFloor, syncRule, initialCounter } = base.config;
  const kept = { commitLogFloor, syncRule, initialCounter };
  const config = { ...kept, tickTime: defaultTickTime, whitelist: [], ...named('config'), weights: named('weight') };
  return {
    ...{ ...fields, servers: ids(false), observers: ids(true), spares, start: 'all' },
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

/** Finds the line that a problem of the front matter comes from. */
function mistakeOf({ path: [first, name, inner], found, expected }: Problem, settings: readonly Setting[]): Mistake {
  const ofType = (type: Setting['type']): readonly Setting[] => settings.filter((each) => each.type === type);
  const named = (wanted: unknown) => settings.find((each) => 'name' in each && each.name === wanted);
  const blamed = (): Setting | undefined => {
    if (first !== 'config') return ofType('server').at(-1);
    if (name === 'groups') return ofType('group').at(typeof inner === 'number' ? inner : -1);
    return name === 'weights' ? named(inner) : named(name);
  };
  const longest = named('maxSessionTimeout');
  // The default of the shortest timeout is wrong only because of the longest one.
  if (name === 'minSessionTimeout' && blamed() === undefined && longest !== undefined)
    return { line: longest.line, found: longest.text, expected: own('longest') };
  const { line = 1, text = '' } = blamed() ?? {};
  if (name === 'groups' && inner === undefined) return { line, found: text, expected: own('groups') };
  return { line, found: first === 'config' ? found : text, expected };
}
