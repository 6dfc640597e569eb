import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { shippedScenarios } from '../../../cli/shipped';
import { toArray } from '../../../engine/kernel/vector';
import { scriptOf } from '../../shared/test/script';
import { raftEntry } from '../entries';
import { isUpToDate, type Position } from '../model/log';

const shipped = shippedScenarios().filter(({ path }) => /protocols[/\\]raft[/\\]/.test(path));

it.each(shipped)('$id starts with disks that an earlier run can have left', ({ path }) => {
  const { processes } = scriptOf(readFileSync(path, 'utf8'), [raftEntry]).setup;
  const disks = processes.map(({ id, stable: { term, votedFor, log } }) => ({
    ...{ id, term, votedFor, log: toArray(log.entries).map((entry) => entry.term) },
  }));
  expect(isPossible(disks)).toBe(true);
});

it.each([
  [true, 'S2 led term 4 and sent its entry to nobody', ['4 S2 3', '4 S2 34', '4 - 33333']],
  [false, 'both voters had longer logs than S2', ['5 - 33333', '5 - 34', '5 - 333333']],
  [false, 'both voters had newer logs than S1', ['4 S1 1114', '4 S1 3', '4 S1 3']],
  [true, 'S3 voted for S2 in term 3, before it got the entry of term 2', ['4 S1 1124', '4 - 1133', '4 S1 1124']],
  [false, 'no disk has the votes of term 4', ['4 - 1124', '4 - 1133', '4 - 1124']],
])('%s: %s', (expected, _, disks) => {
  expect(isPossible(disks.map(diskOf))).toBe(expected);
});

/** The disk of a server. The log has the terms of its entries. */
interface Disk {
  readonly id: number;
  readonly term: number;
  readonly votedFor: number | null;
  readonly log: readonly number[];
}

function diskOf(text: string, i: number): Disk {
  const [term, voted = '', log = ''] = text.split(' ');
  return { id: i + 1, term: Number(term), votedFor: Number(voted.slice(1)) || null, log: [...log].map(Number) };
}

/** Whether each term in a log can have had a leader. `leaders` has those of newer terms. */
function isPossible(disks: readonly Disk[], leaders: ReadonlyMap<number, number> = new Map()): boolean {
  const term = Math.max(0, ...disks.flatMap(({ log }) => log).filter((each) => !leaders.has(each)));
  return (
    term === 0 ||
    disks.some(
      (disk) => canHaveLed(disks, disk, term, leaders) && isPossible(disks, new Map([...leaders, [term, disk.id]])),
    )
  );
}

function canHaveLed(disks: readonly Disk[], leader: Disk, term: number, leaders: ReadonlyMap<number, number>): boolean {
  const before = disks.flatMap(({ log }) => (log.includes(term) ? [log.slice(0, log.indexOf(term))] : []));
  const voters = disks.filter((disk) => {
    const hasVoted = disk.term > term || (disk.term === term && disk.votedFor === leader.id);
    return hasVoted && isUpToDate(endOf(before[0] ?? []), endOf(logWhenVoting(disk, term, leaders)));
  });
  const isShared = new Set(before.map(String)).size === 1;
  return (
    isShared && leader.log.some((each) => each >= term) && voters.includes(leader) && voters.length > disks.length / 2
  );
}

/** After a vote, a server takes entries only from the leader of that term or of a later one. */
function logWhenVoting({ id, log }: Disk, term: number, leaders: ReadonlyMap<number, number>): readonly number[] {
  const next = log.find((each) => each > term);
  return next === undefined || leaders.get(next) === id ? log.filter((each) => each < term) : [];
}

const endOf = (log: readonly number[]): Position => ({ index: log.length, term: log.at(-1) ?? 0 });
