import type { VerbHelp } from '../../../../engine/contract/dialect';
import { unreachable } from '../../../../engine/kernel/assert';
import { type ProcessId, processId } from '../../../../engine/kernel/ids';
import { ownValue } from '../../../../engine/kernel/own-value';
import type { ReadWords } from '../../../../engine/kernel/read-result';
import type { Setup } from '../../../../engine/kernel/world';
import { atEnd, fail, helpIn, processCalled, type Words } from '../../../shared/words';
import type { Write } from '../../model/commands';
import type { Change } from '../../model/members';
import type { Raft, RaftRequest } from '../../model/state';
import { clientName } from '../../model/state-machine';

const form = helpIn('raft');
export const requestVerbs: readonly VerbHelp[] = [
  form('set KEY VALUE [as CLIENT N]', 'set x 1', 'set'),
  form('increment KEY [as CLIENT N]', 'increment x', 'increment'),
  form('get KEY', 'get x', 'get'),
  form('session', 'session', 'session'),
  form('add SERVER...', 'add S4', 'add'),
  form('learn SERVER', 'learn S4', 'learn'),
  form('remove SERVER', 'remove S1', 'remove'),
  form('joint CHANGE...', 'joint add S4 remove S1', 'joint'),
  form('transfer SERVER', 'transfer S2', 'transfer'),
];

type ReadRequest = ReadWords<RaftRequest>;

const changes: Readonly<Record<string, Change['type']>> = { add: 'vote', learn: 'learn', remove: 'leave' };
const longestText = 100;

export function readRequest(words: Words, setup?: Setup<Raft>): ReadRequest {
  const [verb = '', first, second] = words;
  const name = verb.toLowerCase();
  if (name === 'session') return atEnd(words, 1, { ok: true, value: { type: 'session' } });
  if (name === 'set' || name === 'increment' || name === 'get') {
    const length = name === 'set' ? 3 : 2;
    if (words.length < length)
      return fail(words.length, `scenario.requestLike ${[name, 'x', '1'].slice(0, length).join(' ')}`);
    const missing = [first, second].slice(0, length - 1).findIndex((word) => !isText(word));
    if (missing >= 0) return fail(missing + 1, `raft.scenario.text ${longestText}`);
    const [key = '', value = ''] = [first, second];
    if (name === 'get') return atEnd(words, length, { ok: true, value: { type: 'get', key } });
    return readNumbered(words, length, name === 'set' ? { type: 'set', key, value } : { type: 'increment', key });
  }
  if (name === 'transfer') {
    const to = serverIn(first, setup);
    return to === null ? noServer(1, setup) : atEnd(words, 2, { ok: true, value: { type: 'transfer', to } });
  }
  const joint = name === 'joint';
  const read = readChanges(words, joint ? 1 : 0, setup);
  if (!read.ok) return read;
  return { ok: true, value: { type: 'change', changes: read.value, joint } };
}

/** Reads `as C1 2` after a write. Without it, the write has no number. */
function readNumbered(words: Words, from: number, write: Write): ReadRequest {
  const [keyword, name, number] = words.slice(from);
  if (keyword === undefined) return { ok: true, value: write };
  if (keyword.toLowerCase() !== 'as') return fail(from, 'scenario.word as');
  const client = /^c([1-9]\d{0,5})$/i.exec(name ?? '')?.[1];
  if (client === undefined) return fail(from + 1, 'raft.scenario.client');
  if (!/^[1-9]\d{0,5}$/.test(number ?? '')) return fail(from + 2, 'scenario.numberIn 1..999999');
  const value = { type: 'numbered', client: Number(client), number: Number(number), write } as const;
  return atEnd(words, from + 3, { ok: true, value });
}

function readChanges(words: Words, from: number, setup?: Setup<Raft>): ReadWords<readonly Change[]> {
  const value: Change[] = [];
  for (let i = from; i < Math.max(words.length, from + 1); i += 2) {
    // Another server after a change gets the same change.
    const isMore = value.length > 0 && serverIn(words[i], setup) !== null;
    const type = isMore ? value.at(-1)?.type : ownValue(changes, words[i]?.toLowerCase() ?? '');
    if (isMore) i--;
    const others = from === 0 ? 'set, increment, get, session, joint, transfer, ' : '';
    if (type === undefined) return fail(i, `scenario.oneOf ${others}${Object.keys(changes).join(', ')}`);
    const id = serverIn(words[i + 1], setup);
    if (id === null) return noServer(i + 1, setup);
    value.push({ type, id });
  }
  return { ok: true, value };
}

const isText = (word: string | undefined): boolean =>
  word !== undefined && word.length > 0 && word.length <= longestText;

function serverIn(word: string | undefined, setup?: Setup<Raft>): ProcessId | null {
  if (setup !== undefined) return processCalled(setup, word)?.id ?? null;
  const id = /^s([1-9]\d?)$/i.exec(word ?? '')?.[1];
  return id === undefined ? null : processId(Number(id));
}

/** A new cluster has no server that could join, so the message says how to get one. */
const noServer = (word: number, setup?: Setup<Raft>) =>
  fail(word, `raft.scenario.server ${setup?.processes.map(({ name }) => name).join(', ')}`);

export function writeRequest(request: RaftRequest): string {
  switch (request.type) {
    case 'set':
      return `set ${quoted(request.key)} ${quoted(request.value)}`;
    case 'increment':
    case 'get':
      return `${request.type} ${quoted(request.key)}`;
    case 'session':
      return 'session';
    case 'numbered':
      return `${writeRequest(request.write)} as ${clientName(request.client)} ${request.number}`;
    case 'transfer':
      return `transfer S${request.to}`;
    case 'change': {
      const parts = request.changes.map(({ type, id }) => `${verbs[type]} S${id}`);
      return `${request.joint ? 'joint ' : ''}${parts.join(' ')}`;
    }
    default:
      return unreachable(request);
  }
}

const verbs: Readonly<Record<Change['type'], string>> = { vote: 'add', learn: 'learn', leave: 'remove' };
const quoted = (text: string): string => (/^[\w./-]+$/.test(text) ? text : JSON.stringify(text));
