import { duration, processId } from '../../../../engine/kernel/ids';
import type { Read } from '../../../../engine/kernel/read-result';
import type { Setup } from '../../../../engine/kernel/world';
import {
  checkKeys,
  type Field,
  fieldOf,
  oneOf,
  readCommon,
  readSwitch,
  wholeNumber,
  writeRules,
  writeTiming,
} from '../../../shared/fields';
import { paxosCommit } from '../../model/commit/protocol';
import { rules } from '../../model/commit/rules';
import type { CommitConfig, CommitStable, PaxosCommit } from '../../model/commit/state';
import { readBallot, readFrom, readQuorums } from '../dialect/setup-reader';
import { writeQuorums } from '../dialect/setup-writer';

export const most = { participants: 7, failures: 4, acceptors: 9 } as const;
/** Long enough that no timer fires without a fault. */
export const defaults = {
  ...{ participants: 3, failures: 1, acceptors: 3, seed: 1, timeout: 60 },
  latency: [duration(1000), duration(5000)],
  disk: [duration(2000), duration(6000)],
} as const;

export function readSetup(fields: Readonly<Record<string, unknown>>): Read<Setup<PaxosCommit>> {
  const root: Field = { value: fields, path: [], problems: [] };
  checkKeys(root, [
    'participants',
    'failures',
    'acceptors',
    'quorums',
    'disks',
    'start',
    'seed',
    'timing',
    'config',
    'rules',
  ]);
  const count = (key: keyof typeof most, otherwise: number = defaults[key]): number =>
    wholeNumber(fieldOf(root, key), { from: key === 'failures' ? 0 : 1, to: most[key], otherwise });
  const wanted = count('participants');
  // 2F + 1 acceptors survive F failures.
  const size = count('acceptors', 2 * count('failures') + 1);
  const common = readCommon(root, defaults, rules);
  const field = fieldOf(root, 'config');
  checkKeys(field, ['voteTo', 'direct', 'timeout']);
  const named = (kind: PaxosCommit['kind'], letter: string, length: number, after: number) =>
    Array.from({ length }, (_, i) => ({ id: processId(after + i + 1), name: `${letter}${i + 1}`, kind }));
  const participants = named('participant', 'P', wanted, 0);
  const acceptors = named('acceptor', 'A', size === 1 ? 0 : size, wanted);
  const coordinator = { id: processId(0), name: 'C', kind: 'coordinator' } as const;
  const leaders = [coordinator, ...acceptors].map(({ id }) => id);
  const accepting = size === 1 ? [coordinator] : acceptors;
  const ids = accepting.map(({ id }) => id);
  const config: CommitConfig = {
    ...{ participants: participants.map(({ id }) => id), leaders, acceptors: ids },
    quorums: readQuorums(fieldOf(root, 'quorums'), ids, common.rulesOff),
    voteTo: oneOf(fieldOf(field, 'voteTo'), ['majority', 'all'], 'majority'),
    // Without other acceptors there is no message to save.
    direct: readSwitch(fieldOf(field, 'direct'), false) && size > 1,
    timeout: wholeNumber(fieldOf(field, 'timeout'), { from: 1, to: 600_000, otherwise: defaults.timeout }),
  };
  const processes = [coordinator, ...participants, ...acceptors];
  const disks = fieldOf(root, 'disks');
  checkKeys(
    disks,
    accepting.map(({ name }) => name),
  );
  return readFrom(root, {
    ...{ protocol: 'paxos-commit', config, ...common },
    processes: processes.map((each) => ({ ...each, stable: readDisk(fieldOf(disks, each.name), config) })),
  });
}

/** A disk such as `{promised: 1}`. It has no votes yet, because the transaction begins in the run. */
function readDisk(field: Field, config: CommitConfig): CommitStable {
  checkKeys(field, ['promised']);
  return { ...paxosCommit.emptyStable(config), promised: readBallot(field, 'promised', 0) };
}

export const writeSetup = ({ config, processes, start, seed, timing, rulesOff }: Setup<PaxosCommit>) => ({
  ...{ participants: config.participants.length, acceptors: config.acceptors.length },
  ...{ quorums: writeQuorums(config), start, seed },
  ...writeDisks(processes),
  timing: writeTiming(timing),
  config: { voteTo: config.voteTo, direct: config.direct ? 'on' : 'off', timeout: config.timeout },
  ...writeRules(rulesOff),
});

function writeDisks(processes: Setup<PaxosCommit>['processes']) {
  const disks = processes.flatMap(({ name, stable: { promised } }) => (promised === 0 ? [] : [[name, { promised }]]));
  return disks.length === 0 ? {} : { disks: Object.fromEntries(disks) };
}
