import type { VerbHelp } from '../../../../engine/contract/dialect';
import { ownValue } from '../../../../engine/kernel/own-value';
import type { ReadWords } from '../../../../engine/kernel/read-result';
import type { Setup } from '../../../../engine/kernel/world';
import { atEnd, fail, helpIn, meant, type Words } from '../../../shared/words';
import { parametersOf, readWait } from '../../model/recipes/program';
import { recipesIn } from '../../model/recipes/run';
import { fourLetterWords, isWord } from '../../model/server/four-letter-words';
import { readCommand, verbNames } from '../../model/shell/commands';
import type { Service, ServiceRequest } from '../../model/state';

const help = helpIn('zookeeper');
const form = (text: string, example: string, name = `cli.${text.split(' ')[0]}`): VerbHelp =>
  help(text, example, name, 'C1');

export const requestVerbs: readonly VerbHelp[] = [
  form('create [-s] [-e] [-c] [-p] [-t TTL] PATH [DATA] [ACL]', 'create -e -s /a x'),
  form('get [-s] [-w] PATH', 'get -w /a'),
  form('set [-s] [-v VERSION] PATH DATA', 'set /a y'),
  form('delete [-v VERSION] PATH', 'delete /a', 'delete'),
  form('ls [-s] [-w] [-R] PATH', 'ls -w /', 'children'),
  form('stat [-w] PATH', 'stat /a'),
  form('recipe NAME [VALUES]', 'recipe lock'),
  form('release', 'release'),
  form('deleteall PATH', 'deleteall /a'),
  form('multi COMMAND ; COMMAND', 'multi check /a 0 ; set /a z'),
  form('sync PATH', 'sync /a'),
  form('addWatch [-m PERSISTENT] PATH', 'addWatch /a'),
  form('removewatches PATH [-c | -d | -a] [-l]', 'removewatches /a'),
  form('getAcl [-s] PATH', 'getAcl /a'),
  form('setAcl [-s] [-v VERSION] [-R] PATH ACL', 'setAcl /a world:anyone:r'),
  form('addauth SCHEME SECRET', 'addauth digest ann:secret'),
  form('whoami', 'whoami'),
  form('getEphemerals [PATH]', 'getEphemerals'),
  form('getAllChildrenNumber PATH', 'getAllChildrenNumber /'),
  form('setquota -n | -b | -N | -B LIMIT PATH', 'setquota -N 3 /a'),
  form('listquota PATH', 'listquota /a'),
  form('delquota [-n | -b | -N | -B] PATH', 'delquota /a'),
  form('config [-c] [-s] [-w]', 'config'),
  form('reconfig [-v VERSION] -add SERVERS | -remove SERVERS | -members SERVERS', 'reconfig -remove 3'),
  form('close', 'close'),
  form('connect [SERVERS] [-session ID [-wrongPassword]]', 'connect'),
  form('reconnect [SERVER]', 'reconnect S2'),
  form('updateServerList SERVERS', 'updateServerList S1,S2'),
  help('srvr', 'srvr', 'cli.words'),
];

/** What the parameters of the built-in recipes take. */
const parameterChecks: Readonly<Record<string, readonly [fits: (value: string) => boolean, expected: string]>> = {
  path: [(value) => value.startsWith('/'), 'zookeeper.scenario.path'],
  mode: [(value) => value === 'R' || value === 'W', 'scenario.oneOf R, W'],
  time: [(value) => value === '' || readWait(value) !== null, 'scenario.span'],
};

/** With a setup, it also checks the names of recipes and servers. */
export function readRequest(words: Words, setup?: Setup<Service>): ReadWords<ServiceRequest> {
  const accepted = { ok: true, value: { words } } as const;
  // With a path, `stat` is the command of zkCli.
  if (isWord(words[0] ?? '') && (words[0] !== 'stat' || words.length === 1)) return atEnd(words, 1, accepted);
  if (meant(verbNames, words[0]) === undefined)
    return fail(0, `scenario.oneOf ${[...verbNames, ...fourLetterWords].join(', ')}`);
  const read = readCommand(words);
  if (!read.ok || setup === undefined) return read.ok ? accepted : read;
  const command = read.value;
  if (command.type === 'recipe') {
    const recipes = recipesIn(setup.config);
    const text = ownValue(recipes, command.name);
    if (text === undefined) return fail(1, `scenario.oneOf ${Object.keys(recipes).join(', ')}`);
    const parameters = parametersOf(text);
    const checked = Object.hasOwn(setup.config.programs, command.name) ? [] : command.values;
    for (const [i, value] of checked.entries()) {
      const [fits, expected] = ownValue(parameterChecks, parameters[i]?.[0] ?? '') ?? [];
      if (fits?.(value) === false) return fail(2 + i, expected ?? '');
    }
    return atEnd(words, 2 + parameters.length, accepted);
  }
  const servers = setup.processes.filter(({ kind }) => kind !== 'client');
  const call = command.type === 'call' ? command.call : null;
  // Without `reconfigEnabled`, the leader refuses before it looks at the servers.
  const joining =
    call?.type === 'reconfig' && setup.config.features.reconfigEnabled
      ? [...call.joining, ...(call.members ?? [])].map(({ id }) => id)
      : [];
  const named = 'servers' in command ? command.servers : command.type === 'reconnect' ? [command.server] : joining;
  if ((named ?? []).every((wanted) => wanted === null || servers.some(({ id }) => id === wanted))) return accepted;
  const isList = (word: string, i: number): boolean =>
    i > 0 && !word.startsWith('-') && !['-session', '-v', '-remove'].includes(words[i - 1] ?? '');
  return fail(words.findIndex(isList), `scenario.oneOf ${servers.map(({ name }) => name).join(', ')}`);
}

export const writeRequest = ({ words }: ServiceRequest): string =>
  words.map((word) => (word === '' || /[\s"#\\]/.test(word) ? JSON.stringify(word) : word)).join(' ');
