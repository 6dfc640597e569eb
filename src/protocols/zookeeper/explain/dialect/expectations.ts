import type { Expectation, VerbHelp } from '../../../../engine/contract/dialect';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { ownValue } from '../../../../engine/kernel/own-value';
import type { ReadWords } from '../../../../engine/kernel/read-result';
import type { Trace } from '../../../../engine/kernel/trace';
import { slice } from '../../../../engine/kernel/vector';
import { nameIn, processOf, type Setup, type World } from '../../../../engine/kernel/world';
import { atEnd, fail, helpIn, processCalled, readNumber, same, type Words } from '../../../shared/words';
import { type DataNode, findNode } from '../../model/data/data-tree';
import type { Stable, ZooKeeper } from '../../model/state';
import { parseZxid, shortZxid, type Zxid } from '../../model/zxid';
import {
  committed,
  contextOf,
  currentEpoch,
  lastZxidOfServer,
  leaderOf,
  logOf,
  placeOf,
  stableOf,
  treeOf,
  voteOf,
} from '../ensemble';
import { lastSyncMode } from '../leaderships';
import { zxidRangeIn } from './disk-reader';
import { writeZxidRanges, writeZxids } from './setup-writer';

const form = helpIn('zookeeper');

/** What can follow `expect`. */
export const expectationForms: readonly VerbHelp[] = [
  form('leader SERVER', 'leader S5', 'expectLeader'),
  form('no leader', 'no leader', 'expectNoLeader'),
  form('epoch NUMBER', 'epoch 1', 'expectEpoch'),
  form('committed ZXID', 'committed 1.2', 'expectCommitted'),
  form('SERVER looking | following | leading | observing', 'S1 following', 'expectState'),
  form('SERVER phase election | discovery | synchronization | broadcast', 'S1 phase broadcast', 'expectPhase'),
  form('SERVER log ZXID... | empty', 'S1 log 1.1..1.2', 'expectLog'),
  form('SERVER last zxid ZXID', 'S1 last zxid 1.2', 'expectLastZxid'),
  form('SERVER sync DIFF | TRUNC | SNAP | none', 'S1 sync DIFF', 'expectSync'),
  form('SERVER accepted epoch NUMBER', 'S1 accepted epoch 1', 'expectAcceptedEpoch'),
  form('SERVER current epoch NUMBER', 'S1 current epoch 1', 'expectCurrentEpoch'),
  form('SERVER znode PATH ["DATA"]', 'S1 znode /a "x"', 'expectZnode'),
  form('SERVER no znode PATH', 'S1 no znode /b', 'expectNoZnode'),
  form('SERVER vote SERVER', 'S1 vote S5', 'expectVote'),
  form('SERVER round NUMBER', 'S1 round 1', 'expectRound'),
];

type Read = ReadWords<Expectation<ZooKeeper>>;

/** Reads the words after `expect`. It caches the result, because `run until` checks the same words after each step. */
export function readExpectation(words: Words, setup: Setup<ZooKeeper>): Read {
  const read = known.get(words) ?? readWords(words, setup);
  known.set(words, read);
  return read;
}
const known = new WeakMap<Words, Read>();

function readWords(words: Words, setup: Setup<ZooKeeper>): Read {
  const [first = '', second, third] = words;
  const read = ownValue(wholeEnsemble, first.toLowerCase());
  if (read !== undefined) return atEnd(words, 2, read(second, setup));
  const server = idIn(first, setup);
  if (server === null)
    return fail(
      0,
      `scenario.oneOf ${[...Object.keys(wholeEnsemble), 'invariants', 'invariant', 'request', ...setup.processes.map(({ name }) => name)].join(', ')}`,
    );
  const state = states.find((name) => name === second?.toLowerCase());
  if (state !== undefined)
    return atEnd(
      words,
      2,
      same(state, ({ head }) => stateOf(head.world, server)),
    );
  const ofServer = ownValue(aboutServer, second?.toLowerCase() ?? '');
  if (ofServer === undefined)
    return fail(1, `scenario.oneOf ${[...states, 'up', 'down', 'paused', ...Object.keys(aboutServer)].join(', ')}`);
  return ofServer(server, words.slice(2), setup, third);
}

export const states = ['looking', 'following', 'leading', 'observing'] as const;

function idIn(word: string | undefined, setup: Setup<ZooKeeper>): ProcessId | null {
  return processCalled(setup, word)?.id ?? null;
}

const serverExpected = (setup: Setup<ZooKeeper>): string =>
  `scenario.oneOf ${setup.processes.map(({ name }) => name).join(', ')}`;

const wholeEnsemble: Readonly<Record<string, (word: string | undefined, setup: Setup<ZooKeeper>) => Read>> = {
  leader: (word, setup) => {
    const id = idIn(word, setup);
    return id === null ? fail(1, serverExpected(setup)) : same(`leader ${nameIn({ setup }, id)}`, leaderFound);
  },
  no: (word) => (word?.toLowerCase() === 'leader' ? same('no leader', leaderFound) : fail(1, 'scenario.word leader')),
  epoch: (word) =>
    readNumber(word, 1, (wanted) => same(`epoch ${wanted}`, ({ head }) => `epoch ${currentEpoch(head.world)}`)),
  committed: (word) =>
    zxidRead(word, 1, (wanted) =>
      same(`committed ${shortZxid(wanted)}`, ({ head }) => `committed ${shortZxid(committed(head.world))}`),
    ),
};

const leaderFound = (trace: Trace<ZooKeeper>): string => {
  const id = leaderOf(trace.head.world);
  return id === null ? 'no leader' : `leader ${nameIn(trace, id)}`;
};

function zxidRead(word: string | undefined, position: number, read: (zxid: Zxid) => Read): Read {
  const zxid = word === undefined ? null : parseZxid(word);
  return zxid === null ? fail(position, 'zookeeper.scenario.zxid') : read(zxid);
}

function stateOf(world: World<ZooKeeper>, id: ProcessId): string {
  const server = processOf(world, id);
  if (server?.status === 'paused') return 'paused';
  return placeOf(server)?.state.toLowerCase() ?? 'down';
}

type AboutServer = (server: ProcessId, rest: Words, setup: Setup<ZooKeeper>, first: string | undefined) => Read;

const serverIn = ({ head }: Trace<ZooKeeper>, id: ProcessId) => processOf(head.world, id);
/** The position of the first word after `SERVER WHAT`. */
const after = 2;

const aboutServer: Readonly<Record<string, AboutServer>> = {
  phase: (server, rest) => {
    const wanted = phases.find((name) => name === rest[0]?.toLowerCase());
    if (wanted === undefined) return fail(after, `scenario.oneOf ${phases.join(', ')}`);
    return compared(
      rest,
      1,
      `phase ${wanted}`,
      (trace) => `phase ${placeOf(serverIn(trace, server))?.phase ?? 'none'}`,
    );
  },
  log: (server, rest) => readLogExpected(server, rest),
  last: (server, rest) => {
    if (rest[0]?.toLowerCase() !== 'zxid') return fail(after, 'scenario.word zxid');
    return shifted(
      rest,
      2,
      zxidRead(rest[1], after + 1, (wanted) =>
        same(`last zxid ${shortZxid(wanted)}`, (trace) => `last zxid ${lastZxidText(trace, server)}`),
      ),
    );
  },
  sync: (server, rest) => {
    const wanted = modes.find((name) => name.toLowerCase() === rest[0]?.toLowerCase());
    if (wanted === undefined) return fail(after, `scenario.oneOf ${modes.join(', ')}`);
    return compared(rest, 1, `sync ${wanted}`, (trace) => `sync ${lastSyncMode(trace, server) ?? 'none'}`);
  },
  accepted: (server, rest) => readEpoch(server, rest, 'acceptedEpoch'),
  current: (server, rest) => readEpoch(server, rest, 'currentEpoch'),
  znode: (server, rest) => {
    const [path, data] = rest;
    if (path === undefined) return fail(after, 'zookeeper.scenario.path');
    const describe = (found: Pick<DataNode, 'data'> | null): string =>
      found === null
        ? `no znode ${path}`
        : `znode ${path}${data === undefined ? '' : ` ${JSON.stringify(found.data)}`}`;
    return compared(rest, 2, describe({ data: data ?? null }), (trace) => describe(znodeOf(trace, server, path)));
  },
  no: (server, rest) => {
    const [keyword, path] = rest;
    if (keyword?.toLowerCase() !== 'znode') return fail(after, 'scenario.word znode');
    if (path === undefined) return fail(after + 1, 'zookeeper.scenario.path');
    return compared(rest, 2, 'no znode', (trace) =>
      znodeOf(trace, server, path) === null ? 'no znode' : `znode ${path}`,
    );
  },
  vote: (server, rest, setup) => {
    const wanted = idIn(rest[0], setup);
    if (wanted === null) return fail(after, serverExpected(setup));
    return compared(rest, 1, `vote ${nameIn({ setup }, wanted)}`, (trace) => `vote ${voteText(trace, server)}`);
  },
  round: (server, rest) =>
    shifted(
      rest,
      1,
      readNumber(rest[0], after, (wanted) =>
        same(`round ${wanted}`, (trace) => `round ${contextOf(serverIn(trace, server))?.election.round ?? 'none'}`),
      ),
    ),
};

const phases = ['election', 'discovery', 'synchronization', 'broadcast'] as const;
const modes = ['DIFF', 'TRUNC', 'SNAP', 'none'] as const;

/** `same` for the words after `SERVER WHAT`. At most `length` words may follow there. */
const compared = (rest: Words, length: number, wanted: string, find: (trace: Trace<ZooKeeper>) => string): Read =>
  shifted(rest, length, same(wanted, find));

/** `atEnd` for the words after `SERVER WHAT`. */
const shifted = (rest: Words, length: number, read: Read): Read =>
  read.ok && rest.length > length ? fail(after + length, 'scenario.endOfLine') : read;

function readLogExpected(server: ProcessId, rest: Words): Read {
  const isEmpty = rest.length === 1 && rest[0]?.toLowerCase() === 'empty';
  if (rest.length === 0) return fail(after, 'zookeeper.scenario.zxidsOrEmpty');
  const ranges = isEmpty ? [] : rest.map(zxidRangeIn);
  const wrong = ranges.indexOf(null);
  if (wrong !== -1) return fail(after + wrong, 'zookeeper.scenario.zxidOrRange');
  return same(logText(writeZxidRanges(ranges.flatMap((range) => range ?? []))), (trace) => {
    const found = serverIn(trace, server);
    return found === undefined ? logText([]) : historyText(logOf(found));
  });
}

/** Caches the text of a log: writing a long one takes a millisecond, and few steps change it. */
function historyText(history: Stable['history']): string {
  const text = written.get(history) ?? logText(writeZxids(Array.from(slice(history), ({ zxid }) => zxid)));
  written.set(history, text);
  return text;
}
const written = new WeakMap<Stable['history'], string>();

const logText = (ranges: readonly string[]): string => `log ${ranges.length === 0 ? 'empty' : ranges.join(' ')}`;

function readEpoch(
  server: ProcessId,
  [keyword, number, ...more]: Words,
  field: 'acceptedEpoch' | 'currentEpoch',
): Read {
  if (keyword?.toLowerCase() !== 'epoch') return fail(after, 'scenario.word epoch');
  if (more.length > 0) return fail(after + 2, 'scenario.endOfLine');
  const name = field === 'acceptedEpoch' ? 'accepted' : 'current';
  return readNumber(number, after + 1, (wanted) =>
    same(`${name} epoch ${wanted}`, (trace) => {
      const found = serverIn(trace, server);
      return `${name} epoch ${found === undefined ? 'none' : stableOf(found)[field]}`;
    }),
  );
}

function lastZxidText(trace: Trace<ZooKeeper>, id: ProcessId): string {
  const server = serverIn(trace, id);
  return server === undefined ? 'none' : shortZxid(lastZxidOfServer(server));
}

function znodeOf(trace: Trace<ZooKeeper>, id: ProcessId, path: string): DataNode | null {
  const server = serverIn(trace, id);
  return server === undefined ? null : findNode(treeOf(server, trace.setup), path);
}

function voteText(trace: Trace<ZooKeeper>, id: ProcessId): string {
  const vote = voteOf(serverIn(trace, id));
  return vote === null || vote.leader < 0 ? 'none' : nameIn(trace, vote.leader);
}
