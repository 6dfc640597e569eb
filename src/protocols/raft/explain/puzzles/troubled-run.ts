import type { Dice } from '../../../../engine/contract/puzzle';
import type { Act } from '../../../../engine/kernel/act';
import { duration, type ProcessId } from '../../../../engine/kernel/ids';
import { begin, extend, intervene } from '../../../../engine/kernel/run';
import type { Trace } from '../../../../engine/kernel/trace';
import { toArray } from '../../../../engine/kernel/vector';
import type { Setup, World } from '../../../../engine/kernel/world';
import { raft } from '../../model/protocol';
import type { Raft } from '../../model/state';
import { chancesIn } from '../answers/chances';
import { leaderOf } from '../cluster';

type Run = Trace<Raft>;

/** The terms of the entries of each server. */
export type Logs = readonly (readonly number[])[];

export const logsIn = ({ processes }: World<Raft>): Logs =>
  processes.map(({ disk }) => toArray(disk.stable.log.entries).map(({ term }) => term));

/** All servers get the newest term, so that only their logs differ. */
export function disksWith(logs: Logs, { processes }: Setup<Raft>): Readonly<Record<string, unknown>> {
  const term = String(Math.max(0, ...logs.flat()));
  return Object.fromEntries(processes.map(({ name }, i) => [name, { term, log: logs[i]?.map(String) }]));
}

/** A run of the real machines in which each leader reaches fewer and fewer followers, and then crashes. */
export function troubledRun(dice: Dice, setup: Setup<Raft>): Run {
  let run = waited(begin(raft, setup));
  for (let terms = dice.roll(3, 4); terms > 0; terms--) run = withTerm(run, dice);
  return run;
}

/** Longer logs do not fit a phone. */
const longestLog = 6;

function withTerm(before: Run, dice: Dice): Run {
  const lengthOf = ({ head: { world } }: Run, id: ProcessId): number =>
    logsIn(world)[world.processes.findIndex((each) => each.id === id)]?.length ?? 0;
  const [candidate] = dice.shuffle(
    chancesIn(before.head.world).filter(({ id, canWin }) => canWin && lengthOf(before, id) < longestLog),
  );
  if (candidate === undefined) return before;
  const { id: process } = candidate;
  const leads = ({ head }: Run): boolean => leaderOf(head.world) === process;
  let run = waited(after(before, { type: 'timer', process, timer: 'electionTimeout', after: duration(0) }), leads);
  if (!leads(run)) return run;
  const others = dice.shuffle(run.setup.processes.map(({ id }) => id).filter((id) => id !== process));
  const reaching = (count: number): Act<Raft> => ({
    type: 'partition',
    groups: [[process, ...others.slice(0, count)]],
  });
  // The first entry reaches everybody, so that no log is empty.
  let reached = lengthOf(before, process) === 0 ? others.length : dice.roll(0, 2);
  run = waited(after(run, reaching(reached)));
  for (let writes = dice.roll(0, 3); writes > 0 && lengthOf(run, process) < longestLog; writes--) {
    reached = Math.max(0, reached - dice.roll(0, 2));
    const request = { type: 'set', key: 'x', value: String(run.head.world.requests.length + 1) } as const;
    run = waited(after(run, reaching(reached), { type: 'request', process, request }));
  }
  return waited(
    after(waited(after(run, { type: 'crash', process })), { type: 'heal', who: [] }, { type: 'start', process }),
  );
}

/** Leaves out an act that would change nothing, such as the same cut again. */
const after = (run: Run, ...acts: readonly Act<Raft>[]): Run =>
  acts.reduce((before, act) => {
    const done = intervene(before, act);
    return done.ok ? done.trace : before;
  }, run);

/** Enough for an election or the repair of a log, in microseconds. */
const longestWait = 60_000;

function waited(start: Run, isDone: (run: Run) => boolean = () => false): Run {
  for (let run = start; ;) {
    const next = isDone(run) ? null : extend(run, start.head.world.now + longestWait);
    if (next === null) return run;
    run = next;
  }
}
