import { duration, milliseconds, type ProcessId, processId } from '../../../../engine/kernel/ids';
import type { Read } from '../../../../engine/kernel/read-result';
import type { Setup } from '../../../../engine/kernel/world';
import { gap } from '../../../../engine/text/rows/gap';
import {
  checkKeys,
  elements,
  type Field,
  fieldOf,
  isRecord,
  notBelow,
  oneOf,
  readCommon,
  readSpan,
  readSwitch,
  refuse,
  wholeNumber,
} from '../../../shared/fields';
import { append, emptyLog, type Log, lastPosition } from '../../model/log';
import { membersOf } from '../../model/members';
import { rules } from '../../model/rules';
import type { Raft, RaftConfig, Stable } from '../../model/state';
import { emptyMachine } from '../../model/state-machine';

export const most = { servers: 25, learners: 9, spares: 9 } as const;
export const maxLog = 1000;
export const maxTerm = 1_000_000;

/** An election timeout is ten times as long as a message takes (section 3.9). */
export const defaults = {
  ...{ servers: 5, learners: 0, spares: 0, seed: 1 },
  latency: [duration(2000), duration(8000)],
  disk: [duration(1000), duration(3000)],
  heartbeat: [milliseconds(50), milliseconds(50)],
  electionTimeout: [milliseconds(150), milliseconds(300)],
  ...{ snapshotAfter: 0, batch: 64, sessions: 100 },
} as const;
export const backOffs = ['one', 'length', 'term', 'hint'] as const;
export const readPaths = ['read-index', 'log', 'lease', 'leader', 'follower'] as const;

const keys = ['servers', 'learners', 'spares', 'disks', 'start', 'seed', 'timing', 'config', 'rules'];
const configKeys = [
  'heartbeat',
  'electionTimeout',
  'backOff',
  'batch',
  'preVote',
  'checkQuorum',
  'reads',
  'catchUp',
  'snapshotAfter',
  'sessions',
];

export function readSetup(fields: Readonly<Record<string, unknown>>): Read<Setup<Raft>> {
  const root: Field = { value: fields, path: [], problems: [] };
  checkKeys(root, keys);
  const count = (key: 'servers' | 'learners' | 'spares', from: number): number =>
    wholeNumber(fieldOf(root, key), { from, to: most[key], otherwise: defaults[key] });
  const [voters, learners, spares] = [count('servers', 1), count('learners', 0), count('spares', 0)];
  const total = voters + learners + spares;
  if (total > most.servers)
    refuse(fieldOf(root, 'servers'), `scenario.numberIn 1..${most.servers - learners - spares}`);
  const ids = Array.from({ length: Math.min(total, most.servers) }, (_, i) => processId(i + 1));
  const config = readConfig(fieldOf(root, 'config'), ids.slice(0, voters), ids.slice(voters, voters + learners));
  const disks = fieldOf(root, 'disks');
  checkKeys(
    disks,
    ids.map((id) => `S${id}`),
  );
  const setup: Setup<Raft> = {
    ...{ protocol: 'raft', config, ...readCommon(root, defaults, rules) },
    processes: ids.map((id) => ({
      ...{ id, name: `S${id}`, kind: 'server' },
      stable: readDisk(fieldOf(disks, `S${id}`), config, ids),
    })),
  };
  return root.problems.length === 0 ? { ok: true, value: setup } : { ok: false, problems: root.problems };
}

function readConfig(field: Field, voters: readonly ProcessId[], learners: readonly ProcessId[]): RaftConfig {
  checkKeys(field, configKeys);
  const time = (key: 'heartbeat' | 'electionTimeout'): readonly [number, number] => {
    const [from, to] = readSpan(fieldOf(field, key), defaults[key]);
    return [from / 1000, to / 1000];
  };
  const known = field.problems.length;
  const [heartbeat] = time('heartbeat');
  const electionTimeout = time('electionTimeout');
  // A refused time is replaced by its default, which says nothing about the other one.
  const areRead = field.problems.length === known;
  if (heartbeat < 1) refuse(fieldOf(field, 'heartbeat'), 'raft.scenario.heartbeat');
  // Otherwise every heartbeat comes too late.
  if (areRead && electionTimeout[0] <= heartbeat)
    refuse(fieldOf(field, 'electionTimeout'), `raft.scenario.timeout ${heartbeat}`);
  const after = wholeNumber(fieldOf(field, 'snapshotAfter'), { from: 0, to: maxLog, otherwise: 0 });
  return {
    ...{ members: membersOf(voters, learners), heartbeat, electionTimeout },
    backOff: oneOf(fieldOf(field, 'backOff'), backOffs, 'one'),
    batch: wholeNumber(fieldOf(field, 'batch'), { from: 1, to: maxLog, otherwise: defaults.batch }),
    preVote: readSwitch(fieldOf(field, 'preVote'), false),
    checkQuorum: readSwitch(fieldOf(field, 'checkQuorum'), false),
    reads: oneOf(fieldOf(field, 'reads'), readPaths, 'read-index'),
    catchUp: readSwitch(fieldOf(field, 'catchUp'), true),
    snapshotAfter: after === 0 ? null : after,
    sessions: wholeNumber(fieldOf(field, 'sessions'), { from: 1, to: maxLog, otherwise: defaults.sessions }),
  };
}

/** A disk such as `{term: 3, votedFor: S2, log: [1, 1, 2]}`. A log is written as the terms of its entries. */
function readDisk(field: Field, { members }: RaftConfig, ids: readonly ProcessId[]): Stable {
  const empty = emptyLog(members);
  if (field.value === undefined) return { term: 0, votedFor: null, log: empty, snapshot: emptyMachine };
  checkKeys(field, ['term', 'votedFor', 'log']);
  const log = isRecord(field.value) ? readLog(fieldOf(field, 'log'), empty) : empty;
  const last = lastPosition(log).term;
  const term = notBelow(
    fieldOf(field, 'term'),
    { from: 0, to: maxTerm, otherwise: last },
    last,
    'raft.scenario.termOfLog',
  );
  const names = ids.map((id) => `S${id}`);
  const voted = fieldOf(field, 'votedFor');
  const name = (voted.value ?? 'null') === 'null' ? 'nobody' : oneOf(voted, ['nobody', ...names], 'nobody');
  return { term, votedFor: ids[names.indexOf(name)] ?? null, log, snapshot: emptyMachine };
}

function readLog(field: Field, empty: Log): Log {
  let log = empty;
  for (const element of elements(field, 'raft.scenario.terms').slice(0, maxLog)) {
    if (element.value === gap) {
      refuse(element, 'raft.scenario.hole');
      continue;
    }
    const before = lastPosition(log).term;
    const term = notBelow(element, { from: 1, to: maxTerm, otherwise: before }, before, 'raft.scenario.termFalls');
    log = append(log, { term, command: { type: 'none' } });
  }
  return log;
}
