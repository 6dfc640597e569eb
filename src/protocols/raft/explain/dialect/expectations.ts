import type { Expectation, VerbHelp } from '../../../../engine/contract/dialect';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { ownValue } from '../../../../engine/kernel/own-value';
import { mapGet } from '../../../../engine/kernel/persistent-map';
import type { ReadWords } from '../../../../engine/kernel/read-result';
import type { Trace } from '../../../../engine/kernel/trace';
import { slice } from '../../../../engine/kernel/vector';
import { nameIn, processOf, type Setup } from '../../../../engine/kernel/world';
import { atEnd, fail, helpIn, meant, processCalled, readNumber, same, type Words } from '../../../shared/words';
import type { Raft } from '../../model/state';
import { committedIndex, contextOf, leaderOf, newestTerm, type Server, stableOf, stateOf } from '../cluster';

const form = helpIn('raft');

export const expectationForms: readonly VerbHelp[] = [
  form('leader SERVER', 'leader S1', 'expectLeader'),
  form('no leader', 'no leader', 'expectNoLeader'),
  form('term NUMBER', 'term 2', 'expectNewestTerm'),
  form('committed INDEX', 'committed 3', 'expectCommitted'),
  form('SERVER follower | preCandidate | candidate | leader', 'S1 follower', 'expectState'),
  form('SERVER term NUMBER', 'S1 term 2', 'expectTerm'),
  form('SERVER voted SERVER | nobody', 'S1 voted S2', 'expectVoted'),
  form('SERVER log TERM... | empty', 'S1 log 1 1 2', 'expectLog'),
  form('SERVER committed INDEX', 'S1 committed 2', 'expectCommitIndex'),
  form('SERVER value KEY TEXT | none', 'S1 value x 1', 'expectValue'),
];

type Read = ReadWords<Expectation<Raft>>;
type RaftTrace = Trace<Raft>;

export const states = ['follower', 'preCandidate', 'candidate', 'leader'];

export function readExpectation(words: Words, setup: Setup<Raft>): Read {
  const [first = '', second = '', ...rest] = words;
  const names = setup.processes.map(({ name }) => name);
  const whole = ownValue(wholeCluster, first.toLowerCase());
  if (whole !== undefined) return atEnd(words, 2, whole(second, names));
  const server = processCalled(setup, first);
  const own = ['invariants', 'invariant', 'request'];
  if (server === undefined)
    return fail(0, `scenario.oneOf ${[...Object.keys(wholeCluster), ...own, ...names].join(', ')}`);
  const state = meant(states, second);
  const find = (trace: RaftTrace): Server | undefined => processOf(trace.head.world, server.id);
  if (state !== undefined)
    return atEnd(
      words,
      2,
      same(state, (trace) => stateOf(find(trace))),
    );
  const about = ownValue(aboutServer, second.toLowerCase());
  if (about === undefined)
    return fail(1, `scenario.oneOf ${[...states, 'up', 'down', 'paused', ...Object.keys(aboutServer)].join(', ')}`);
  return about(rest, names, find);
}

const leaderText = (trace: RaftTrace): string => {
  const id = leaderOf(trace.head.world);
  return id === null ? 'no leader' : `leader ${nameIn(trace, id)}`;
};
const wholeCluster: Readonly<Record<string, (word: string, names: readonly string[]) => Read>> = {
  leader: (word, names) => {
    const name = meant(names, word);
    return name === undefined ? fail(1, `scenario.oneOf ${names.join(', ')}`) : same(`leader ${name}`, leaderText);
  },
  no: (word) => (word.toLowerCase() === 'leader' ? same('no leader', leaderText) : fail(1, 'scenario.word leader')),
  term: (word) => readNumber(word, 1, (n) => same(`term ${n}`, ({ head }) => `term ${newestTerm(head.world)}`)),
  committed: (word) =>
    readNumber(word, 1, (n) => same(`committed ${n}`, ({ head }) => `committed ${committedIndex(head.world)}`)),
};

type Find = (trace: RaftTrace) => Server | undefined;
/** The position of the first word after `SERVER WHAT`. */
const after = 2;
const count =
  (name: string, read: (server: Server) => number) =>
  (rest: Words, _names: readonly string[], find: Find): Read =>
    readNumber(rest[0], after, (wanted) => {
      if (rest.length > 1) return fail(after + 1, 'scenario.endOfLine');
      return same(`${name} ${wanted}`, (trace) => {
        const server = find(trace);
        return `${name} ${server === undefined ? 'none' : read(server)}`;
      });
    });

const aboutServer: Readonly<Record<string, (rest: Words, names: readonly string[], find: Find) => Read>> = {
  term: count('term', (server) => stableOf(server).term),
  committed: count('committed', (server) => contextOf(server)?.commitIndex ?? 0),
  voted: (rest, names, find) => {
    const name = meant(['nobody', ...names], rest[0]);
    if (name === undefined) return fail(after, `scenario.oneOf nobody, ${names.join(', ')}`);
    if (rest.length > 1) return fail(after + 1, 'scenario.endOfLine');
    return same(`voted ${name}`, (trace) => `voted ${votedText(trace, find(trace))}`);
  },
  log: (rest, _names, find) => {
    if (rest.length === 0) return fail(after, 'raft.scenario.termsOrEmpty');
    const isEmpty = rest.length === 1 && rest[0]?.toLowerCase() === 'empty';
    const wanted = same(`log ${rest.join(' ').toLowerCase()}`, (trace: RaftTrace) => logText(find(trace)));
    const terms = isEmpty ? [] : rest.map((word, i) => readNumber(word, after + i, () => wanted));
    return terms.find(({ ok }) => !ok) ?? wanted;
  },
  value: (rest, _names, find) => {
    const [key, wanted] = rest;
    if (key === undefined || wanted === undefined) return fail(after + rest.length, 'raft.scenario.text 100');
    if (rest.length > 2) return fail(after + 2, 'scenario.endOfLine');
    return same(`value ${key} ${wanted}`, (trace) => {
      const context = contextOf(find(trace));
      return `value ${key} ${(context === null ? null : mapGet(context.machine.data, key)) ?? 'none'}`;
    });
  },
};

const votedText = (trace: RaftTrace, server: Server | undefined): string => {
  const id: ProcessId | null = server === undefined ? null : stableOf(server).votedFor;
  return id === null ? 'nobody' : nameIn(trace, id);
};

function logText(server: Server | undefined): string {
  const terms = server === undefined ? [] : Array.from(slice(stableOf(server).log.entries), ({ term }) => term);
  return `log ${terms.length === 0 ? 'empty' : terms.join(' ')}`;
}
