import type { VerbHelp } from '../../../../engine/contract/dialect';
import { ownValue } from '../../../../engine/kernel/own-value';
import type { ReadWords } from '../../../../engine/kernel/read-result';
import { fail, helpIn, type Words } from '../../../shared/words';
import type { ZooKeeperRequest } from '../../model/state';

const form = helpIn('zookeeper');
/** The requests that can follow the name of a server. */
export const requestVerbs: readonly VerbHelp[] = [
  form('create PATH ["DATA"]', 'create /a "x"', 'create'),
  form('set PATH "DATA" [version N]', 'set /a "y" version 0', 'set'),
  form('delete PATH [version N]', 'delete /a', 'delete'),
  form('get PATH', 'get /a', 'get'),
  form('exists PATH', 'exists /a', 'exists'),
  form('children PATH', 'children /', 'children'),
  form('connect', 'connect', 'connect'),
];

type ReadRequestWords = ReadWords<ZooKeeperRequest>;

/** The longest data of a znode. ZooKeeper's limit is a megabyte (jute.maxbuffer). */
const maxData = 1_048_575;

/** Reads the words after the name of a server. It accepts any path, because the model checks paths. */
export function readRequest(words: Words): ReadRequestWords {
  const [verb = '', path] = words;
  const name = verb.toLowerCase();
  if (name === 'connect')
    return words.length > 1 ? fail(1, 'scenario.endOfLine') : { ok: true, value: { type: 'createSession' } };
  const reader = ownValue(readers, name);
  if (reader === undefined) return fail(0, `scenario.oneOf ${Object.keys(readers).join(', ')}, connect`);
  return path === undefined ? fail(1, 'zookeeper.scenario.path') : reader(path, words.slice(2));
}

const readers: Readonly<Record<string, (path: string, rest: Words) => ReadRequestWords>> = {
  create: (path, [data = '', ...rest]) => {
    if (data.length > maxData) return fail(2, `zookeeper.scenario.dataLimit ${maxData}`);
    return rest.length > 0 ? fail(3, 'scenario.endOfLine') : { ok: true, value: { type: 'create', path, data } };
  },
  set: (path, [data, ...rest]) => {
    if (data === undefined) return fail(2, 'zookeeper.scenario.data');
    if (data.length > maxData) return fail(2, `zookeeper.scenario.dataLimit ${maxData}`);
    const version = readVersion(rest, 3);
    return version.ok ? { ok: true, value: { type: 'setData', path, data, version: version.value } } : version;
  },
  delete: (path, rest) => {
    const version = readVersion(rest, 2);
    return version.ok ? { ok: true, value: { type: 'delete', path, version: version.value } } : version;
  },
  get: (path, rest) => readPlain({ type: 'getData', path }, rest),
  exists: (path, rest) => readPlain({ type: 'exists', path }, rest),
  children: (path, rest) => readPlain({ type: 'getChildren', path }, rest),
};

const readPlain = (value: ZooKeeperRequest, rest: Words): ReadRequestWords =>
  rest.length > 0 ? fail(2, 'scenario.endOfLine') : { ok: true, value };

/** Reads `version 3`. Without it, the version is -1, which matches any version. */
function readVersion(words: Words, first: number): ReadWords<number> {
  const [keyword, version, ...rest] = words;
  if (keyword === undefined) return { ok: true, value: -1 };
  if (keyword.toLowerCase() !== 'version') return fail(first, 'scenario.word version');
  if (version === undefined || !/^(-1|\d{1,9})$/.test(version))
    return fail(first + 1, 'scenario.numberIn -1..999999999');
  return rest.length > 0 ? fail(first + 2, 'scenario.endOfLine') : { ok: true, value: Number(version) };
}
