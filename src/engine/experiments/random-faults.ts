import type { ProtocolEntry } from '../contract/entry';
import type { Receipt } from '../contract/receipt';
import { type Dice, diceOf } from '../kernel/dice';
import { last, slice } from '../kernel/vector';
import { isRunning, nameIn } from '../kernel/world';
import type { Work } from '../runs/work';
import { receiptOf } from '../story/receipts';
import type { Lane } from './chart-data';
import { type Fields, variantIn } from './chart-spec';
import {
  commonTiming,
  type Experiment,
  type FaultSpan,
  type Outcome,
  type OutcomeDot,
  say,
  type Trial,
} from './experiment';
import { chartDotOf, outcomeDots, outcomeText } from './lanes';
import { lastAct, type Recording, runFor, runSettled, startRecording, withLines } from './recording';

/** Each period has one fault. These numbers count writes. */
const load = { periods: 6, period: 25, faultAfter: 7, repairAfter: 20 };
const writes = load.periods * load.period;
/** A fault strikes while a write is on its way, or just after it. */
const mostMicrosToFault = 12_000;
const limitMicros = 60_000_000;

export interface Workload {
  readonly fields: Fields;
  /** The time between two writes. A fault must last long enough for the protocol to notice it. */
  readonly gapMs: number;
  write(number: number): string;
}

export const workloads: Readonly<Record<string, Workload>> = {
  zookeeper: { fields: { protocol: 'zookeeper' }, gapMs: 1000, write: (number) => `create /n${number}` },
  raft: { fields: { protocol: 'raft' }, gapMs: 40, write: (number) => `set x ${number}` },
};

/** The others get a lane only if they occur. */
const usualOutcomes: readonly Outcome[] = ['ok', 'noAnswerTookEffect', 'noAnswerDropped', 'okButLost'];
const allOutcomes: readonly Outcome[] = [
  'ok',
  'refused',
  ...usualOutcomes.slice(1),
  'refusedButTookEffect',
  'undecided',
];

/** Steady writes while faults come and go. One run has a dot for each write. */
export const randomFaults: Experiment = {
  protocols: Object.keys(workloads),
  rows: (_spec, entries) => ({
    ok: true,
    value: Object.entries(workloads).map(([id, workload]) => ({
      id,
      label: say(`name.${id}`),
      variant: id,
      runs: 1,
      trial: (seed: number) => writeThroughFaults(workload, seed, entries),
    })),
  }),
  draw([result], spec) {
    const protocol = variantIn(spec) ?? '';
    const gapMs = workloads[protocol]?.gapMs ?? 0;
    const [run] = result?.runs ?? [];
    const dots = outcomeDots(run ? [run] : []);
    const lanes = allOutcomes
      .filter((each) => usualOutcomes.includes(each) || dots.some(({ outcome }) => outcome === each))
      .map((outcome) => laneOf(protocol, outcome, dots));
    const faults = run?.faults ?? [];
    const lost = dots.filter(({ outcome }) => outcome === 'okButLost').length;
    return {
      headline: say('random-faults.headline', { faults: faults.length, writes: dots.length, lost }),
      reason: say('random-faults.reason'),
      assumes: say('random-faults.assumes', { gap: gapMs }, { name: say(`name.${protocol}`) }),
      axis: { label: say('axis.writes'), scale: 'linear', fromMs: 0, toMs: writes * gapMs, hasLonger: false },
      labelsHead: null,
      summariesHead: say('random-faults.count'),
      lanes,
      bands: faults.map(({ kind, fromMs, toMs }) => ({ label: say(`random-faults.fault.${kind}`), fromMs, toMs })),
      legend: [],
      source: null,
    };
  },
};

function laneOf(row: string, wanted: Outcome, all: readonly OutcomeDot[]): Lane {
  const dots = all.filter(({ outcome }) => outcome === wanted).map((dot) => chartDotOf(row, dot));
  const ends = Object.entries({ first: dots[0], last: dots.slice(1).at(-1) });
  return {
    id: wanted,
    label: outcomeText(wanted),
    dots,
    isSpread: false,
    medianMs: null,
    publishedMs: null,
    summary: all.length === 0 ? null : say('count', { count: dots.length }),
    landmarks: ends.flatMap(([name, dot]) => (dot === undefined ? [] : { name: say(name), dot })),
  };
}

export function* writeThroughFaults(
  { fields, gapMs, write }: Workload,
  seed: number,
  entries: readonly ProtocolEntry[],
): Work<Trial> {
  const dice = diceOf(seed, 'faults');
  const cluster = startRecording({ ...fields, servers: 5, seed, timing: commonTiming }, entries);
  let { recording } = yield* runSettled(cluster, limitMicros);
  const begunAt = recording.clock;
  const nowMs = (): number => (recording.clock - begunAt) / 1000;
  const acts: number[] = [];
  const faults: FaultSpan[] = [];
  let repair = '';
  for (let i = 0; i < writes; i++) {
    recording = withLines(recording, `${nextTarget(recording)} ${write(i + 1)}`);
    acts.push(lastAct(recording));
    if (i % load.period === load.faultAfter) {
      recording = yield* runFor(recording, dice.number(1, mostMicrosToFault));
      const fault = drawFault(recording, dice);
      faults.push({ kind: fault.kind, fromMs: nowMs(), toMs: (i - load.faultAfter + load.repairAfter + 0.5) * gapMs });
      recording = withLines(recording, fault.command);
      repair = fault.repair;
    }
    if (i % load.period === load.repairAfter) recording = withLines(yield* runFor(recording, 500 * gapMs), repair);
    recording = yield* runFor(recording, begunAt + 1000 * gapMs * (i + 1) - recording.clock);
  }
  ({ recording } = yield* runSettled(recording, limitMicros));
  const dots: OutcomeDot[] = [];
  for (const { id } of slice(recording.trace.head.world.requests)) {
    const outcome = outcomeOf(receiptOf(recording.trace, recording.entry, id));
    dots.push({ seed, act: acts[id] ?? 0, atMs: id * gapMs, outcome });
    yield;
  }
  return { recording, dots, faults };
}

/** The client stays with a server as long as that confirms its writes. Otherwise it asks for the leader. */
function nextTarget({ entry, trace }: Recording): string {
  const { world } = trace.head;
  const running = world.processes.filter(isRunning).map(({ id }) => id);
  const previous = last(world.requests);
  const isServed = previous && running.includes(previous.target) && entry.portrait.outcome(previous).status === 'ok';
  const target = isServed ? previous.target : (entry.dialect.roles.leader?.(world) ?? running[0]);
  return target === undefined ? 'S1' : nameIn(world, target);
}

interface Fault {
  readonly kind: string;
  readonly command: string;
  readonly repair: string;
}

function drawFault({ entry, trace }: Recording, dice: Dice): Fault {
  const { world } = trace.head;
  const ids = world.processes.map(({ id }) => id);
  const leader = entry.dialect.roles.leader?.(world) ?? dice.pick(ids);
  const first = dice.pick(ids.filter((id) => id !== leader));
  const second = dice.pick(ids.filter((id) => id !== leader && id !== first));
  const names = (some: typeof ids): string => some.map((id) => nameIn(world, id)).join(' ');
  const kill = (kind: string, victims: typeof ids): Fault => ({
    kind,
    command: `crash ${names(victims)}`,
    repair: `start ${names(victims)}`,
  });
  const split = `partition ${names([leader, first])} / ${names(ids.filter((id) => id !== leader && id !== first))}`;
  return dice.pick([
    kill('leader', [leader]),
    kill('followers', [first, second]),
    kill('majority', [leader, first, second]),
    { kind: 'split', command: split, repair: 'heal' },
  ]);
}

function outcomeOf({ heard, fate }: Receipt): Outcome {
  const isKept = fate?.type === 'tookEffect';
  if (heard === 'refused') return isKept ? 'refusedButTookEffect' : 'refused';
  if (fate === null) return 'undecided';
  if (heard === 'ok') return isKept ? 'ok' : 'okButLost';
  return isKept ? 'noAnswerTookEffect' : 'noAnswerDropped';
}
