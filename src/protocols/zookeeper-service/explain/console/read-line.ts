import type { Typed } from '../../../../engine/contract/shell';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { halfWidth } from '../../../../engine/text/typed-signs';
import { isWord } from '../../model/server/four-letter-words';
import type { Service } from '../../model/state';
import { portsOf } from '../../model/tree/members';
import { writeRequest } from '../dialect/request-words';
import { lastKnown } from '../overview';
import { adviceFor, hint } from './advice';
import { readCliLine, wordsOf } from './cli-line';
import { type PipedWord, readPipedWord } from './piped-word';

/** Each simulated server has its own port. This one means the server of the client. */
const usualPort = 2181;

/** What a line means if this client types it. */
export function readLine(line: string, world: World<Service>, user: ProcessId): Typed {
  const [first = '', second] = wordsOf(halfWidth(line));
  // With a path, `stat` is the command of zkCli.
  if (isWord(first) && (second === undefined || second.startsWith('#')))
    return sendWord({ word: first, port: usualPort, filters: [], unknown: undefined }, line, world, user);
  const piped = readPipedWord(line);
  if (piped !== null) return sendWord(piped, line, world, user);
  const advice = adviceFor(line);
  if (advice !== null) return { type: 'advice', advice };
  const connected = first === 'connect' && second !== undefined ? connectTo(second, line, world, user) : null;
  if (connected !== null) return connected;
  const { words, isRewritten, remark } = readCliLine(line);
  if (words[0] === 'reconfig' && words.includes('-file')) return { type: 'advice', advice: hint('file') };
  const command = `${nameIn(world, user)} ${writeRequest({ words })}`;
  return { type: 'command', command, remark, ...(isRewritten && { shown: { line } }) };
}

const portsIn = ({ processes }: World<Service>): readonly number[] =>
  processes.flatMap(({ id, kind }) => (kind === 'client' ? [] : portsOf(id).client));

const serverAt = (port: number, { processes }: World<Service>): ProcessId | undefined =>
  processes.find(({ id, kind }) => kind !== 'client' && portsOf(id).client === port)?.id;

function sendWord(
  { word, port, filters, unknown }: PipedWord,
  line: string,
  world: World<Service>,
  user: ProcessId,
): Typed {
  const own = lastKnown(processOf(world, user))?.server ?? world.setup.config.voters[0] ?? user;
  const server = port === usualPort ? own : serverAt(port, world);
  if (server === undefined)
    return { type: 'says', text: `nc: port ${port}: Connection refused (open: ${portsIn(world).join(' ')})` };
  if (unknown !== undefined) return { type: 'advice', advice: hint('program', unknown) };
  const filter = (output: string): string => filters.reduce((lines, each) => each(lines), linesOf(output)).join('\n');
  return {
    type: 'command',
    command: `${nameIn(world, server)} ${word}`,
    ...(filters.length > 0 && { shown: { line, filter } }),
  };
}

const linesOf = (text: string): readonly string[] => text.split('\n');

/** Hosts mean nothing here. So the usual port stands for the servers that the client has. Null for names of servers, and for options. */
function connectTo(list: string, line: string, world: World<Service>, user: ProcessId): Typed | null {
  const [hosts = '', chroot = ''] = list.split('/');
  const addresses = hosts.split(',').filter(Boolean);
  if (/\s-(?:session|wrongPassword)/.test(line) || addresses.length === 0) return null;
  if (addresses.some((each) => /^(?:s?\d+$|[-#])/i.test(each))) return null;
  if (chroot !== '') return { type: 'advice', advice: hint('chroot', `connect ${hosts}`) };
  const ports = addresses.map((each) => Number(/:(\d+)$/.exec(each)?.[1] ?? usualPort));
  const servers = ports.flatMap((port) => serverAt(port, world) ?? []).map((id) => nameIn(world, id));
  if (servers.length === 0 && !ports.includes(usualPort))
    return { type: 'advice', advice: hint('port', [usualPort, ...portsIn(world)].join(', ')) };
  const words = ports.includes(usualPort) ? ['connect'] : ['connect', servers.join(',')];
  return { type: 'command', command: `${nameIn(world, user)} ${words.join(' ')}`, shown: { line } };
}
