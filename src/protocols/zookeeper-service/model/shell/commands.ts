import { type ProcessId, processId } from '../../../../engine/kernel/ids';
import type { ReadWords } from '../../../../engine/kernel/read-result';
import { fail, meant, type Words } from '../../../shared/words';
import { type Acl, type Data, openAcl } from '../../../zookeeper/model/data/data-tree';
import { configPath } from '../../../zookeeper/model/data/znode-path';
import type { Call, Change, Create, Member, Read } from '../calls';
import { parseAcl } from '../tree/acl';
import { portsOf, readMember } from '../tree/members';
import type { Quota } from '../tree/quota';
import { type Arguments, type Placed, readWith } from './options';

/** What a user or a recipe tells a client to do. Most commands are those of zkCli. */
export type Command =
  | Task
  /** Opens a new session, or takes over an existing one. Without servers, it uses those of the client. */
  | {
      readonly type: 'connect';
      readonly servers: readonly ProcessId[] | null;
      readonly session: string | null;
      readonly hasWrongPassword?: boolean;
    }
  | { readonly type: 'updateServerList'; readonly servers: readonly ProcessId[] }
  /** Moves the session to another server. */
  | { readonly type: 'reconnect'; readonly server: ProcessId | null }
  | { readonly type: 'recipe'; readonly name: string; readonly values: readonly string[] }
  | { readonly type: 'release' };

/** A command that makes calls. zkCli prints its `warnings` first. With a `complaint`, it sends nothing. */
export type Task = (OneCall | Compound) & { readonly warnings?: readonly string[]; readonly complaint?: string };

interface OneCall {
  readonly type: 'call';
  readonly call: Call;
  readonly withStat?: boolean;
  /** Removes a watch even if the server cannot be asked. */
  readonly isLocal?: boolean;
  /** Prints the configuration as a client needs it. */
  readonly isForClients?: boolean;
}

/** A command that needs several calls. */
export type Compound =
  | { readonly type: 'createParents' | 'createAgain'; readonly call: Create }
  | { readonly type: 'deleteAgain'; readonly call: Extract<Change, { readonly type: 'delete' }> }
  | { readonly type: 'listTree'; readonly path: string; readonly watch: boolean }
  | { readonly type: 'deleteall' | 'listquota'; readonly path: string }
  | { readonly type: 'setAclTree'; readonly path: string; readonly acl: Acl }
  | { readonly type: 'setquota' | 'delquota'; readonly path: string; readonly limits: Partial<Quota> }
  /** What a listener of a library does after an event. */
  | { readonly type: 'listen'; readonly path: string; readonly library: 'zkclient' | 'curator' };

const expected = (name: string): string => `zookeeper.scenario.${name}`;
const call = (made: Call, withStat = false): OneCall => ({ type: 'call', call: made, withStat });

const path = (given: Arguments): string => given.need(expected('path')).text;
const readInteger = (text: string): number | null => (/^-?\d{1,15}$/.test(text) ? Number(text) : null);
const integer = (given: Arguments, word: Placed): number => given.as(word, readInteger, expected('integer')) ?? 0;

function aclIn(given: Arguments, { text }: Placed): Acl {
  const { acl, warnings } = text === '' ? { acl: [], warnings: [] } : parseAcl(text);
  given.warnings.push(...warnings);
  return acl;
}

/** Reads `-v 3`, `version 3` as in runs without clients, and `3`. */
function version(given: Arguments, word = given.option('-v') ?? given.next()): number {
  if (word === null) return -1;
  return integer(given, word.text === 'version' ? given.need(expected('integer')) : word);
}

/** A number without `-v` was the version in 3.4. zkCli 3.8.0 ignores it, and not every command says so. */
function cliVersion(given: Arguments, ...warnings: readonly string[]): number {
  if (given.has('-v')) return version(given);
  const word = given.next();
  const number = version(given, word);
  if (word === null || word.text === 'version') return number;
  given.warnings.push(...warnings);
  return -1;
}

const deprecated = (old: string, present: string): string =>
  `'${old}' has been deprecated. Please use '${present}' instead.`;

/** Reads `-w`, and the older form `true`. In zkCli 3.8.0, even `false` sets a watch. */
function watch(given: Arguments, verb: 'get' | 'ls' | 'stat'): boolean {
  const word = given.next();
  if (word === null) return given.has('-w');
  given.as(word, (text) => meant(['true', 'watch', 'false'], text) ?? null, 'scenario.endOfLine');
  given.warnings.push(deprecated(`${verb} path [watch]`, `${verb}${verb === 'get' ? ' [-s]' : ''} [-w] path`));
  return true;
}

/** The most bytes that `-size` makes. That is twice what a server takes by default. */
const largestData = 2 ** 21;

/** Nobody types a megabyte, so `-size` makes data of a length. */
function sized(given: Arguments): Data {
  const size = given.option('-size');
  const read = (text: string): number | null =>
    /^\d{1,7}$/.test(text) && Number(text) <= largestData ? Number(text) : null;
  return size && 'x'.repeat(given.as(size, read, `scenario.numberIn 0..${largestData}`) ?? 0);
}

const dataOption = (given: Arguments): Data => given.option('-data')?.text ?? sized(given);

/** The words that write exactly this data, also if it looks like an option. */
export function dataWords(verb: 'create' | 'set', path: string, data: string, options: Words = []): Words {
  const isOption = optionFormsOf(verb).some((form) => form === data || form === `${data}:`);
  return isOption ? [verb, '-data', data, ...options, path] : [verb, ...options, path, data];
}

function create(given: Arguments): Command {
  const [ttl, container, isSequential] = [given.option('-t'), given.option('-c'), given.has('-s')];
  const life = ttl ? integer(given, ttl) : container ? 'container' : given.has('-e') ? 'ephemeral' : 'persistent';
  const [at, data, acl] = [path(given), dataOption(given) ?? given.next()?.text ?? null, given.next()];
  const made: Create = { type: 'create', path: at, data, acl: acl ? aclIn(given, acl) : openAcl, isSequential, life };
  const complaint = clashIn(given);
  return { ...(given.has('-p') ? { type: 'createParents', call: made } : call(made)), ...(complaint && { complaint }) };
}

/** The options that CreateCommand refuses together. */
function clashIn({ has }: Arguments): string | null {
  if (has('-c') && (has('-s') || has('-e')))
    return '-c cannot be combined with -s or -e. Containers cannot be ephemeral or sequential.';
  if (!has('-t') || !(has('-e') || has('-c'))) return null;
  return `TTLs cannot be used with ${has('-e') ? 'Ephemeral' : 'Container'} znodes`;
}

function setData(given: Arguments, versionIn: (given: Arguments) => number): Command {
  const what = { path: path(given), data: dataOption(given) ?? given.need(expected('data')).text };
  return call({ type: 'setData', ...what, version: versionIn(given) }, given.has('-s'));
}

const quotaOptions = { '-n': 'count', '-b': 'bytes', '-N': 'countHardLimit', '-B': 'byteHardLimit' } as const;

function quota(given: Arguments, type: 'setquota' | 'delquota'): Command {
  const limits = Object.entries(quotaOptions).flatMap(([name, limit]) => {
    const word = given.option(name);
    return word === null ? [] : [[limit, type === 'setquota' ? integer(given, word) : -1]];
  });
  if (type === 'setquota' && limits.length === 0) given.wrong(1, 'scenario.oneOf -n, -b, -N, -B');
  return { type, path: path(given), limits: Object.fromEntries(limits) };
}

/** Reads `S3`, `3` or the address of a server. */
function readServer(text: string): ProcessId | null {
  const [, id, port] = /^(?:s?(\d{1,5})|[\w.]+:(\d{5}))$/i.exec(text) ?? [];
  const number = id === undefined ? Number(port) - portsOf(0).client : Number(id);
  return number >= 0 ? processId(number) : null;
}

function listOf<T>(given: Arguments, word: Placed | null, read: (text: string) => T | null): readonly T[] | null {
  const readAll = (text: string): readonly T[] | null => {
    const items = text.split(',').map(read);
    return items.every((item) => item !== null) ? items : null;
  };
  return word && given.as(word, readAll, expected('serverList'));
}

function reconfig(given: Arguments): Command {
  const list = (name: string): readonly Member[] | null => listOf(given, given.option(name), readMember);
  const [members, joining, leaving] = [list('-members'), list('-add'), list('-remove')];
  if ((members === null) === (joining === null && leaving === null)) given.wrong(1, expected('reconfig'));
  const hex = given.option('-v');
  const read = (text: string): number | null => (/^(0x)?[\da-f]{1,13}$/i.test(text) ? Number.parseInt(text, 16) : null);
  const version = hex === null ? -1 : (given.as(hex, read, expected('hex')) ?? -1);
  const changes = { members, joining: joining ?? [], leaving: leaving?.map(({ id }) => id) ?? [] };
  return call({ type: 'reconfig', ...changes, version }, given.has('-s'));
}

const removal =
  (type: 'removeWatches' | 'checkWatches') =>
  (given: Arguments): Command => ({
    type: 'call',
    call: { type, path: path(given), of: given.has('-c') ? 'children' : given.has('-d') ? 'data' : 'any' },
    isLocal: given.has('-l'),
  });

function list(given: Arguments): Command {
  const what = { path: path(given), watch: watch(given, 'ls') };
  return given.has('-R') ? { type: 'listTree', ...what } : call({ type: 'getChildren', ...what }, given.has('-s'));
}

const stat = (given: Arguments): Command =>
  call({ type: 'exists', path: path(given), watch: watch(given, 'stat') }, true);

type Verbs = Readonly<Record<string, readonly [options: string, read: (given: Arguments) => Command]>>;

/** Each verb with its options. */
const verbs: Verbs = {
  create: ['-s -e -c -p -t: -size:', create],
  get: ['-s -w', (given) => call({ type: 'getData', path: path(given), watch: watch(given, 'get') }, given.has('-s'))],
  set: ['-s -v: -size:', (given) => setData(given, cliVersion)],
  delete: [
    '-v:',
    (given) => {
      const warning = deprecated('delete path [version]', 'delete [-v version] path');
      return call({ type: 'delete', path: path(given), version: cliVersion(given, warning) });
    },
  ],
  deleteall: ['-b:', (given) => ({ type: 'deleteall', path: path(given) })],
  ls: ['-s -w -R', list],
  children: ['-w', list],
  stat: ['-w', stat],
  exists: ['-w', stat],
  sync: ['', (given) => call({ type: 'sync', path: path(given) })],
  addWatch: [
    '-m:',
    (given) => {
      const word = given.option('-m');
      const modes = ['PERSISTENT', 'PERSISTENT_RECURSIVE'];
      const mode = word && given.as(word, (text) => meant(modes, text) ?? null, `scenario.oneOf ${modes.join(', ')}`);
      return call({ type: 'addWatch', path: path(given), mode: mode === 'PERSISTENT' ? 'persistent' : 'recursive' });
    },
  ],
  removewatches: ['-c -d -a -l', removal('removeWatches')],
  checkwatches: ['-c -d -a', removal('checkWatches')],
  getAcl: ['-s', (given) => call({ type: 'getACL', path: path(given) }, given.has('-s'))],
  setAcl: [
    '-s -R -v:',
    (given) => {
      const what = { path: path(given), acl: aclIn(given, given.need(expected('acl'))) };
      return given.has('-R')
        ? { type: 'setAclTree', ...what }
        : call({ type: 'setACL', ...what, version: cliVersion(given) }, given.has('-s'));
    },
  ],
  addauth: [
    '',
    (given) => call({ type: 'auth', scheme: given.need(expected('scheme')).text, secret: given.next()?.text ?? '' }),
  ],
  whoami: ['', () => call({ type: 'whoAmI' })],
  getEphemerals: ['', (given) => call({ type: 'getEphemerals', path: given.next()?.text ?? '/' })],
  getAllChildrenNumber: ['', (given) => call({ type: 'getAllChildrenNumber', path: path(given) })],
  setquota: ['-n: -b: -N: -B:', (given) => quota(given, 'setquota')],
  listquota: ['', (given) => ({ type: 'listquota', path: path(given) })],
  delquota: ['-n -b -N -B', (given) => quota(given, 'delquota')],
  config: [
    '-c -s -w',
    (given) => ({
      ...call({ type: 'getData', path: configPath, watch: given.has('-w') }, given.has('-s')),
      isForClients: given.has('-c'),
    }),
  ],
  reconfig: ['-s -v: -add: -remove: -members:', reconfig],
  close: ['', () => call({ type: 'closeSession' })],
  connect: [
    '-session: -wrongPassword',
    (given) => {
      const word = given.option('-session');
      const session = word && given.as(word, (text) => (/^0x[\da-f]{1,20}$/.test(text) ? text : null), expected('hex'));
      const hasWrongPassword = session !== null && given.has('-wrongPassword');
      return { type: 'connect', servers: listOf(given, given.next(), readServer), session, hasWrongPassword };
    },
  ],
  reconnect: [
    '',
    (given) => {
      const word = given.next();
      return { type: 'reconnect', server: word && given.as(word, readServer, expected('serverId')) };
    },
  ],
  updateServerList: [
    '',
    (given) => ({
      type: 'updateServerList',
      servers: [...new Set(listOf(given, given.need(expected('serverList')), readServer))],
    }),
  ],
  recipe: [
    '',
    (given) => ({
      type: 'recipe',
      name: given.need(expected('recipe')).text,
      values: given.rest().map(({ text }) => text),
    }),
  ],
  release: ['', () => ({ type: 'release' })],
};

export const verbNames: readonly string[] = [...Object.keys(verbs), 'multi'];

/** The options of a verb. One that has a value ends in a colon. */
export const optionFormsOf = (verb: string): readonly string[] =>
  verbs[meant(verbNames, verb) ?? '']?.[0].match(/\S+/g) ?? [];

/** Reads a command. It accepts any path, because the client and the server check paths. */
export function readCommand(words: Words): ReadWords<Command> {
  if (meant(verbNames, words[0]) === 'multi') return readMulti(words);
  return readOne(words, verbs, `scenario.oneOf ${verbNames.join(', ')}`);
}

function readOne(words: Words, known: Verbs, otherwise: string): ReadWords<Command> {
  const [options = '', read] = known[meant(Object.keys(known), words[0]) ?? ''] ?? [];
  if (read === undefined) return fail(0, otherwise);
  // In any later place, `-data` is itself data.
  const hasDataFirst = words[1] === '-data' && options.includes('-size:');
  return readWith(words, hasDataFirst ? `${options} -data:` : options, (given) => {
    const command = read(given);
    return given.warnings.length === 0 ? command : { ...command, warnings: given.warnings };
  });
}

/** zkCli has no `multi`, so nothing forces its parts to ignore a version. */
const partVerbs: Verbs = {
  ...Object.fromEntries(Object.entries(verbs).filter(([verb]) => ['create', 'get', 'ls'].includes(verb))),
  check: ['-v:', (given) => call({ type: 'check', path: path(given), version: version(given) })],
  set: ['-s -v: -size:', (given) => setData(given, version)],
  delete: ['-v:', (given) => call({ type: 'delete', path: path(given), version: version(given) })],
};

const isChange = (part: Call): part is Change => ['create', 'setData', 'delete', 'check'].includes(part.type);
const isPlainRead = (part: Call): part is Read =>
  (part.type === 'getData' || part.type === 'getChildren') && !part.watch;

/** Reads `multi check /a 0 ; set /b x`. Its parts are all writes, or all reads. */
function readMulti(words: Words): ReadWords<Command> {
  const starts = words.flatMap((word, i) => (i === 0 || word === ';' ? i + 1 : [])).filter(() => words.length > 1);
  const parts: Call[] = [];
  for (const [i, start] of starts.entries()) {
    const own = words.slice(start, (starts[i + 1] ?? words.length + 1) - 1);
    const read = readOne(own, partVerbs, expected('multiPart'));
    // A semicolon without a space before it is a part of its word.
    const glued = own.findIndex((word) => word.endsWith(';'));
    if (!read.ok)
      return glued < 0 ? fail(start + read.word, read.expected) : fail(start + glued, expected('multiPart'));
    if (read.value.type === 'call' && !read.value.warnings && !read.value.complaint) parts.push(read.value.call);
    const ends = [...parts.slice(0, 1), ...parts.slice(-1)];
    if (parts.length <= i || !(ends.every(isChange) || ends.every(isPlainRead)))
      return fail(start, expected('multiPart'));
  }
  const made: Call = parts.every(isChange)
    ? { type: 'multi', parts }
    : { type: 'multiRead', parts: parts.filter(isPlainRead) };
  return { ok: true, value: call(made) };
}
