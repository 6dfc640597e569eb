import type { Act } from '../../../../engine/kernel/act';
import { type Instant, instant, processId } from '../../../../engine/kernel/ids';
import { seeded, uniform } from '../../../../engine/kernel/random';
import { advanceTo, begin, intervene } from '../../../../engine/kernel/run';
import type { Trace } from '../../../../engine/kernel/trace';
import { at, last, toArray } from '../../../../engine/kernel/vector';
import type { Setup } from '../../../../engine/kernel/world';
import { isSettled } from '../../explain/dialect/settled';
import { readSetup } from '../../explain/dialect/setup-reader';
import { logged } from '../../model/data/log-files';
import { zookeeper } from '../../model/protocol';
import type { Stable, ZooKeeper, ZooKeeperRequest } from '../../model/state';
import { epochOf } from '../../model/zxid';
import type { RecordedConfig, RecordedStorage } from './recording';

export type Run = Trace<ZooKeeper>;
type Sids = readonly number[];

interface Circumstances {
  /** Decides every latency, and so the outcome of every race. */
  readonly seed: number;
  readonly latency?: string;
  readonly disk?: string;
  readonly initialCounter?: number;
}

/** An ensemble with the recorded setup. No server has started. */
export function ensembleOf(config: RecordedConfig, circumstances: Circumstances): Run {
  return begin(zookeeper, setupOf(config, circumstances));
}

function setupOf(config: RecordedConfig, circumstances: Circumstances): Setup<ZooKeeper> {
  const { seed, latency = latencyOf(seed), disk = '1ms..6ms', initialCounter = 0 } = circumstances;
  const { tickTime, initLimit, syncLimit, javaProps = {}, weights, groups, storage = {} } = config;
  const read = readSetup({
    ...{ servers: config.voters, observers: config.observers, start: 'none', seed, timing: { latency, disk } },
    config: {
      ...{ tickTime, initLimit, syncLimit, initialCounter },
      snapCount: javaProps['zookeeper.snapCount'],
      commitLogCount: javaProps['zookeeper.commitLogCount'],
      snapshotSizeFactor: javaProps['zookeeper.snapshotSizeFactor'],
      ...{ weights, groups: groups === undefined ? undefined : Object.values(groups) },
    },
    disks: Object.fromEntries(Object.entries(storage).map(([sid, each]) => [sid, diskOf(each)])),
  });
  if (!read.ok) throw new Error(`a recorded ensemble can be set up: ${JSON.stringify(read.problems)}`);
  return {
    ...read.value,
    processes: read.value.processes.map((each) => ({ ...each, stable: inFilesByEpoch(each.stable) })),
  };
}

/** The recorder wrote one log file for each epoch of an initial log. */
function inFilesByEpoch(stable: Stable): Stable {
  const epochs = toArray(stable.history).map(({ zxid }) => epochOf(zxid));
  const positions = [...epochs.keys()].filter((i) => stable.files.some(({ from, to }) => from <= i && i < to));
  const files = positions.reduce<Stable['files']>((so, i) => logged(so, i, epochs[i] !== epochs[i - 1]), []);
  return { ...stable, files };
}

/** Latencies from an idle machine to a very busy one. */
const latencies = ['200us..4ms', '200us..15ms', '1ms..50ms'];
const latencyOf = (seed: number): string => latencies[(seed - 1) % latencies.length] ?? '';

function diskOf({ zxids, snapshot = [], lastZxid, currentEpoch, acceptedEpoch = currentEpoch }: RecordedStorage) {
  return { currentEpoch, acceptedEpoch, snapshot, log: zxids ?? zxidsUpTo(lastZxid ?? '0x0') };
}

/** All zxids of an epoch up to this one. */
function zxidsUpTo(lastZxid: string): readonly string[] {
  const zxid = BigInt(lastZxid);
  const first = ((zxid >> 32n) << 32n) + 1n;
  return zxid === 0n
    ? []
    : Array.from({ length: Number(zxid - first) + 1 }, (_, i) => `0x${(first + BigInt(i)).toString(16)}`);
}

export const now = (run: Run): Instant => run.head.world.now;
const secondsAfter = (run: Run, seconds: number): Instant => instant(now(run) + Math.round(seconds * 1_000_000));

/** The run after an act. `when` can be in the future. */
export function act(run: Run, what: Act<ZooKeeper>, when?: Instant): Run {
  const result = intervene(run, what, when);
  if (!result.ok) throw new Error(`${what.type} is possible: ${result.refusal}`);
  return result.trace;
}

const toAll =
  (type: 'start' | 'crash' | 'pause' | 'resume' | 'wipe') =>
  (run: Run, ...sids: Sids): Run =>
    sids.reduce((trace, sid) => act(trace, { type, process: processId(sid) }), run);

export const start = toAll('start');
/** `kill -9`: the kernel closes its connections. */
export const kill = toAll('crash');
export const pause = toAll('pause');
export const resume = toAll('resume');
export const wipe = toAll('wipe');

/** Starts each server after its delay in seconds. */
export function startAt(run: Run, delays: Readonly<Record<string, number>>): Run {
  const begun = now(run);
  const inOrder = Object.entries(delays).sort(([, a], [, b]) => a - b);
  return inOrder.reduce(
    (trace, [sid, delay]) =>
      act(trace, { type: 'start', process: processId(Number(sid)) }, instant(begun + Math.round(delay * 1_000_000))),
    run,
  );
}

/** The recorder started servers together, within this many seconds. */
const startSpread = 0.1;

/** Starts servers at nearly the same time. The default is all of them. */
export function startTogether(run: Run, sids: Sids = run.setup.processes.map(({ id }) => id)): Run {
  const delays = sids.map((sid) => [sid, startSpread * uniform(seeded(run.setup.seed, `start ${sid}`))] as const);
  return startAt(run, Object.fromEntries(delays));
}

export const cut = (run: Run, a: number, b: number): Run =>
  act(run, { type: 'cut', from: processId(a), to: processId(b), bothWays: true });
export const isolate = (run: Run, sid: number): Run => act(run, { type: 'partition', groups: [[processId(sid)]] });
export const heal = (run: Run): Run => act(run, { type: 'heal', who: [] });

export const wait = (run: Run, seconds: number): Run => advanceTo(run, secondsAfter(run, seconds));

const glance = 0.01;
/** Runs until a condition holds, but at most `atMost` seconds. It checks every 10 ms. */
export function waitUntil(run: Run, holds: (run: Run) => boolean, atMost: number): Run {
  const end = secondsAfter(run, atMost);
  let trace = run;
  for (
    let next = secondsAfter(trace, glance);
    !holds(trace) && next <= end;
    next = instant(next + glance * 1_000_000)
  ) {
    trace = advanceTo(trace, next);
  }
  return trace;
}

/** Runs until the ensemble is quiet. */
export const settle = (run: Run, atMost = 60): Run => waitUntil(run, isSettled, atMost);

export type Answer = { readonly error: string | null; readonly zxid: number | null };

/** The zxid of an answer, as in the recordings. */
export const hexOf = (answer: Answer | null): string | null =>
  answer === null || answer.zxid === null ? null : `0x${answer.zxid.toString(16)}`;

/** Sends a client's request without waiting for the answer. */
export const request = (run: Run, sid: number, what: ZooKeeperRequest): Run =>
  act(run, { type: 'request', process: processId(sid), request: what });

/** Sends a request and waits for the answer. Null if none arrives. */
export function ask(run: Run, sid: number, what: ZooKeeperRequest, patience = 5): readonly [Run, Answer | null] {
  const id = run.head.world.requests.length;
  const asked = request(run, sid, what);
  const done = waitUntil(asked, (trace) => outcomeOf(trace, id) !== null, patience);
  return [done, outcomeOf(done, id)];
}

export function outcomeOf(run: Run, id: number): Answer | null {
  const outcome = at(run.head.world.requests, id)?.outcome ?? null;
  if (outcome === null) return null;
  if (outcome.type === 'lost') return { error: 'CONNECTIONLOSS', zxid: null };
  return { error: outcome.result.error, zxid: outcome.result.zxid };
}

export const lastRequest = (run: Run): Answer | null => outcomeOf(run, run.head.world.requests.length - 1);

/** Reads a znode from one server: its data, or the error. */
export function read(run: Run, sid: number, path: string): readonly [Run, string | null] {
  const asked = request(run, sid, { type: 'getData', path });
  const outcome = last(asked.head.world.requests)?.outcome ?? null;
  if (outcome === null) return [asked, null];
  return [asked, outcome.type === 'lost' ? 'CONNECTIONLOSS' : (outcome.result.value ?? outcome.result.error)];
}

export const openSession = (run: Run, sid: number): Run => ask(run, sid, { type: 'createSession' })[0];
export const create = (run: Run, sid: number, path: string, data = ''): Run =>
  ask(run, sid, { type: 'create', path, data })[0];

/** Sends several creates without waiting for the answers. */
export function createMany(run: Run, sid: number, paths: readonly string[]): Run {
  const asked = paths.reduce(
    (trace, path) => wait(request(trace, sid, { type: 'create', path, data: '' }), 0.001),
    run,
  );
  return settle(asked);
}

/** The last invariant that broke, or an empty list. */
export function broken(run: Run): readonly string[] {
  const violation = last(run.violations);
  return violation === undefined ? [] : [violation.invariant];
}
