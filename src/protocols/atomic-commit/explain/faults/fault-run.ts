import type { Act } from '../../../../engine/kernel/act';
import { assert } from '../../../../engine/kernel/assert';
import {
  type Instant,
  instant,
  milliseconds,
  type ProcessId,
  type StepIndex,
  stepIndex,
} from '../../../../engine/kernel/ids';
import { inFlight } from '../../../../engine/kernel/intervene';
import { advanceTo, begin, extend, intervene, rewind } from '../../../../engine/kernel/run';
import type { Trace } from '../../../../engine/kernel/trace';
import { threePhaseCommit, twoPhaseCommit } from '../../model/protocol';
import type { AtomicCommit } from '../../model/state';
import { threePhaseDialect, twoPhaseDialect } from '../dialect/dialect';
import { isSettled } from '../dialect/settled';
import { coordinatorId, participantIds } from '../dialect/setup-reader';
import { type Moment, momentsOf } from './moments';

type CommitTrace = Trace<AtomicCommit>;

const twoPhase = { protocol: twoPhaseCommit, dialect: twoPhaseDialect };
const threePhase = { protocol: threePhaseCommit, dialect: threePhaseDialect };

/** The protocols to compare. The portrait calls their variants by the same names. */
export const variants = {
  alone: { ...twoPhase, config: { cooperation: 'off' } },
  asking: { ...twoPhase, config: { cooperation: 'on' } },
  book: { ...threePhase, config: { variant: 'book' } },
  skeen: { ...threePhase, config: { variant: 'skeen' } },
};
export type VariantName = keyof typeof variants;

/** A run without faults, up to the end of a transfer that all participants accept. */
export interface Transfer {
  readonly trace: CommitTrace;
  /** The request of the client. */
  readonly from: StepIndex;
}

const participants = participantIds(3);
const [payer = coordinatorId] = participants;

export function transferIn(variant: VariantName): Transfer {
  const { protocol, dialect, config } = variants[variant];
  const setup = dialect.readSetup({ participants: participants.length, config });
  assert(setup.ok, 'the setup of each variant is valid');
  const idle = settled(begin(protocol, setup.value));
  const request = { type: 'transfer', amount: 10, payer } as const;
  const trace = settled(after(idle, { type: 'request', process: coordinatorId, request }));
  return { trace, from: stepIndex(idle.steps.length) };
}

function settled(trace: CommitTrace): CommitTrace {
  let run = trace;
  while (!isSettled(run)) {
    const next = extend(run);
    assert(next !== null, 'a run without faults comes to rest');
    run = next;
  }
  return run;
}

function after(trace: CommitTrace, act: Act<AtomicCommit>, when?: Instant): CommitTrace {
  const done = intervene(trace, act, when);
  assert(done.ok, `${act.type} is possible`);
  return done.trace;
}

/** A fault can happen after each step of one process. */
interface Fault {
  readonly process: ProcessId;
  readonly act: (past: CommitTrace) => Act<AtomicCommit>;
  readonly repair: Act<AtomicCommit> | null;
}

const deathOf = (process: ProcessId): Fault => ({
  process,
  act: () => ({ type: 'crash', process }),
  repair: { type: 'start', process },
});

const faults = {
  coordinatorDies: deathOf(coordinatorId),
  participantDies: deathOf(payer),
  cutOff: {
    process: coordinatorId,
    act: () => ({ type: 'partition', groups: [[coordinatorId]] }),
    repair: { type: 'heal', who: [] },
  },
  messageLost: { process: coordinatorId, act: loseNewest, repair: null },
} satisfies Readonly<Record<string, Fault>>;
export type FaultName = keyof typeof faults;
export const faultNames = Object.keys(faults) as readonly FaultName[];

/** Loses the message that the coordinator has just sent. */
function loseNewest({ head: { world } }: CommitTrace): Act<AtomicCommit> {
  const message = inFlight(world).find(({ from, sentAt }) => from === coordinatorId && sentAt === world.now);
  assert(message !== undefined, 'the coordinator has just sent a message');
  return { type: 'drop', message: message.id };
}

/** The moments at which this fault can happen. */
export function momentsFor({ trace, from }: Transfer, fault: FaultName): readonly Moment[] {
  const moments = momentsOf(trace, faults[fault].process, from);
  return fault === 'messageLost' ? moments.filter(({ deed }) => deed.startsWith('sends.')) : moments;
}

/** The run of a fault. */
export interface FaultRun {
  /** The step of the fault. */
  readonly step: StepIndex;
  /** The run until the repair. */
  readonly unrepaired: CommitTrace;
  readonly trace: CommitTrace;
  readonly isRepaired: boolean;
}

/** Longer than every timeout. A participant that still waits needs the repair. */
export const untilRepair = milliseconds(1000);
/** A participant asks less and less often. Its last pause begins before the repair, and the run should show its end. */
export const afterRepair = milliseconds(700);

/** The same transfer with a fault after this step. */
export function faultRun({ trace }: Transfer, fault: FaultName, step: StepIndex): FaultRun {
  const { act, repair }: Fault = faults[fault];
  const past = rewind(trace, step);
  const broken = after(past, act(past));
  const repairAt = instant(broken.head.world.now + untilRepair);
  const unrepaired = advanceTo(broken, repairAt);
  const repaired = repair === null ? unrepaired : after(unrepaired, repair, repairAt);
  const end = instant(repairAt + afterRepair);
  return { step: stepIndex(step + 1), unrepaired, trace: advanceTo(repaired, end), isRepaired: repair !== null };
}
