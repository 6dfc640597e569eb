import type { Act } from '../../../../engine/kernel/act';
import { type Dice, diceOf } from '../../../../engine/kernel/dice';
import { milliseconds, type ProcessId } from '../../../../engine/kernel/ids';
import type { Protocol } from '../../../../engine/kernel/protocol';
import { begin } from '../../../../engine/kernel/run';
import type { Trace } from '../../../../engine/kernel/trace';
import { toArray } from '../../../../engine/kernel/vector';
import { isRunning } from '../../../../engine/kernel/world';
import { drawFault, run, tryAct, without } from '../../../shared/test/chaos';
import { membersIn } from '../../model/log';
import { type Change, isJoint } from '../../model/members';
import { raft } from '../../model/protocol';
import type { Raft, RaftConfig, RaftRequest } from '../../model/state';
import { setupOf } from '../setup-fixture';

export type RaftTrace = Trace<Raft>;

/** A run with a random cluster, random requests and random faults. */
export function chaos(
  seed: number,
  rulesOff: readonly string[] = [],
  protocol: Protocol<Raft> = raft,
  config: Partial<RaftConfig> = {},
): RaftTrace {
  const dice = diceOf(seed, 'raft chaos');
  let trace = begun(dice, seed, rulesOff, protocol, config);
  for (let left = dice.number(10, 40); left > 0; left--) trace = disturbed(dice, trace);
  return trace;
}

export function begun(
  dice: Dice,
  seed: number,
  rulesOff: readonly string[],
  protocol: Protocol<Raft> = raft,
  config: Partial<RaftConfig> = {},
): RaftTrace {
  const servers = dice.pick([2, 3, 3, 3, 4, 5, 5]);
  const setup = setupOf(
    servers,
    {
      ...{ seed, voters: dice.pick([servers, servers, Math.max(1, servers - 1)]) },
      backOff: dice.pick(['one', 'length', 'term', 'hint']),
      batch: dice.pick([1, 2, 64]),
      ...{ preVote: dice.isLucky(0.3), checkQuorum: dice.isLucky(0.4) },
      reads: dice.pick(['log', 'read-index']),
      snapshotAfter: dice.pick([null, null, 2, 5]),
      catchUp: dice.isLucky(0.7),
      sessions: dice.pick([1, 100, 100]),
      ...config,
    },
    rulesOff,
  );
  // With a slow disk, votes and entries arrive at a majority before they are on the own disk.
  const disk = dice.isLucky(0.5) ? setup.timing.disk : ([milliseconds(5), milliseconds(60)] as const);
  return run(begin(protocol, { ...setup, timing: { ...setup.timing, disk } }), 400);
}

/** Goes on with one random act. */
export function disturbed(dice: Dice, trace: RaftTrace): RaftTrace {
  if (dice.isLucky(0.15)) return run(withForgetful(dice, trace), dice.pick([30, 300, 600]));
  if (dice.isLucky(0.08)) return run(withOwnMembers(dice, trace), dice.pick([3, 30, 300, 600]));
  const fault = (): Act<Raft> | null => drawSplit(dice, trace) ?? drawFault(dice, trace, 'electionTimeout');
  const done = tryAct(trace, dice.isLucky(0.5) ? drawRequest(dice, trace) : fault());
  return run(done, dice.pick([0, 1, 3, 10, 30, 100, 300]));
}

/** A server crashes during a write, and returns to a majority that may not know what it had promised. */
function withForgetful(dice: Dice, trace: RaftTrace): RaftTrace {
  const writing = trace.head.world.processes.filter(({ disk }) => disk.writing !== null).map(({ id }) => id);
  if (writing.length === 0) return trace;
  const process = dice.pick(writing);
  const others = without(
    trace.setup.processes.map(({ id }) => id),
    [process],
  );
  const absent = dice.pick(others);
  const majority = [process, ...without(others, [absent]).slice(0, Math.ceil(others.length / 2))];
  const again = tryAct(tryAct(trace, { type: 'crash', process }), { type: 'start', process });
  return tryAct(tryAct(again, { type: 'heal', who: [] }), { type: 'partition', groups: [majority] });
}

/** A leader is cut off, alone or with others, and changes the members. So the two sides count different ones. */
function withOwnMembers(dice: Dice, trace: RaftTrace): RaftTrace {
  const { setup, head } = trace;
  const ids = setup.processes.map(({ id }) => id);
  const leading = head.world.processes.filter((each) => isRunning(each) && each.state.value === 'leader');
  if (leading.length === 0) return trace;
  const process = dice.pick(leading).id;
  const side = [process, ...without(ids, [process]).filter(() => dice.isLucky(0.3))];
  const changes = [drawChange(dice, ids)];
  const cut = tryAct(trace, { type: 'partition', groups: [side] });
  return tryAct(cut, { type: 'request', process, request: { type: 'change', changes, joint: dice.isLucky(0.2) } });
}

/** Sometimes cuts off a leader, which then does not know of a new one, or the new voters of a joint change. */
function drawSplit(dice: Dice, { setup, head: { world } }: RaftTrace): Act<Raft> | null {
  const running = world.processes.filter(isRunning);
  const leading = running.filter(({ state }) => state.value === 'leader').map(({ id }) => id);
  const voters = running.map(({ state }) => membersIn(state.context.stable.log)).find(isJoint)?.voters ?? [];
  const ids = setup.processes.map(({ id }) => id);
  const others = without(ids, voters);
  if (voters.length > 0 && others.length > 0 && dice.isLucky(0.2))
    return { type: 'partition', groups: [voters, others] };
  return leading.length > 0 && dice.isLucky(0.08) ? { type: 'partition', groups: [[dice.pick(leading)]] } : null;
}

function drawRequest(dice: Dice, trace: RaftTrace): Act<Raft> {
  const { setup, head } = trace;
  const { world } = head;
  const ids = setup.processes.map(({ id }) => id);
  const leaders = world.processes.filter((each) => each.status === 'up' && each.state.value === 'leader');
  const process = leaders.length > 0 && dice.isLucky(0.8) ? dice.pick(leaders).id : dice.pick(ids);
  const key = dice.pick(['x', 'y']);
  const request = dice.weighted<() => RaftRequest>([
    [6, () => ({ type: 'set', key, value: String(dice.number(1, 99)) })],
    [3, () => ({ type: 'get', key })],
    [1, () => ({ type: 'increment', key })],
    [4, () => drawNumbered(dice, trace, key)],
    [2, () => ({ type: 'change', changes: [drawChange(dice, ids)], joint: false })],
    [2, () => ({ type: 'change', changes: drawVoters(dice, ids), joint: true })],
    [1, () => ({ type: 'transfer', to: dice.pick(ids) })],
  ])();
  return { type: 'request', process, request };
}

/** The next command of a client, or one that it sends again because it has heard no answer, or only too late. */
function drawNumbered(dice: Dice, { head }: RaftTrace, key: string): RaftRequest {
  const requests = toArray(head.world.requests).map(({ request }) => request);
  const known = head.world.processes.filter(isRunning).map(({ state }) => state.context.machine.sessions.opened);
  const opened = Math.max(0, ...known);
  if (opened === 0 || dice.isLucky(0.1)) return { type: 'session' };
  const client = dice.number(1, opened);
  const sent = requests.filter((each) => each.type === 'numbered' && each.client === client);
  if (sent.length > 0 && dice.isLucky(0.5)) return dice.pick(sent.slice(-2));
  return { type: 'numbered', client, number: sent.length + 1, write: { type: 'increment', key } };
}

const drawChange = (dice: Dice, ids: readonly ProcessId[]): Change => ({
  ...{ type: dice.pick(['vote', 'vote', 'learn', 'leave']), id: dice.pick(ids) },
});

/** A list of voters that can have no majority in common with the present one. */
const drawVoters = (dice: Dice, ids: readonly ProcessId[]): readonly Change[] =>
  ids.map((id) => ({ type: dice.pick(['vote', 'leave']), id }));
