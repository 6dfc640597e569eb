import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Facts } from '../../../../engine/kernel/protocol';
import { rewind } from '../../../../engine/kernel/run';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { slice } from '../../../../engine/kernel/vector';
import { nameIn, processOf } from '../../../../engine/kernel/world';
import { type Decision, transactionId } from '../../model/messages';
import { type CommitProcess, isBlocked, isParticipant } from '../../model/processes';
import { decisionIn } from '../../model/records';
import type { ClaimKind } from '../story/kinds';
import { namesFor, say as tell } from '../story/parts';
import { claims } from '../story/story';
import type { FaultRun } from './fault-run';

/** `waits`: a participant is blocked until the repair. `disagrees`: two processes have decided differently (AC1). */
export type Outcome = 'waits' | 'disagrees' | 'agrees';

export function outcomeOf(run: FaultRun): Outcome {
  if (disagreementIn(run) !== undefined) return 'disagrees';
  const { world } = run.unrepaired.head;
  return world.processes.some((process) => isParticipant(process) && isBlocked(world, process)) ? 'waits' : 'agrees';
}

const violationIn = ({ trace }: FaultRun) =>
  [...slice(trace.violations)].find(({ invariant }) => invariant === 'uniform-agreement');

const disagreementIn = (run: FaultRun) => (isOnlyRestart(run) ? undefined : violationIn(run));

/**
 * Whether all participants have committed, and only the coordinator aborts after its restart. The book variant has no rule for a
 * restart, so that is our choice, and no fault of the protocol.
 */
const isOnlyRestart = (run: FaultRun): boolean =>
  (violationIn(run)?.step ?? 0) >= run.unrepaired.steps.length &&
  run.trace.setup.config.participants.every((id) => decisionAt(run.unrepaired, id) === 'commit');

/** The decision on the disk of a process. These runs have one transaction. */
export const decisionOf = (process: CommitProcess | undefined): Decision | null =>
  process === undefined ? null : decisionIn(process.disk.stable.log, transactionId(1));

/** The outcome in a few words, and why it is so. */
export interface Result {
  readonly says: Sentence;
  readonly because: Sentence | null;
}

const say = (id: string, values: Facts = {}): Sentence => ({
  id: `atomic-commit.panel.compare.outcome.${id}`,
  values,
});

export function resultOf(run: FaultRun): Result {
  const disagreement = disagreementIn(run);
  if (disagreement !== undefined) {
    const [claim] = claims(rewind(run.trace, disagreement.step));
    const sides = sidesOf(run);
    const coordinator = nameIn(run.trace, run.trace.setup.config.coordinator);
    const alone = sides.abort === coordinator ? 'aborts' : sides.commit === coordinator ? 'commits' : 'no';
    return { says: say('disagrees', { ...sides, alone }), because: claim?.because ?? null };
  }
  if (outcomeOf(run) === 'agrees') return agreementIn(run);
  const [claim] = claims(run.unrepaired);
  return {
    says: say('waits', { name: nameIn(run.trace, run.trace.setup.config.coordinator) }),
    because: claim?.because ?? null,
  };
}

/** Two processes that disagree. The coordinator is one of them only if all participants agree. */
export function sidesOf({ trace }: FaultRun): Readonly<Record<Decision, string>> {
  const { participants, coordinator } = trace.setup.config;
  const first = (decision: Decision): string => {
    const id = [...participants, coordinator].find((each) => decisionAt(trace, each) === decision);
    return id === undefined ? '' : nameIn(trace, id);
  };
  return { commit: first('commit'), abort: first('abort') };
}

const decisionAt = ({ head }: FaultRun['trace'], id: ProcessId): Decision | null =>
  decisionOf(processOf(head.world, id));

function agreementIn(run: FaultRun): Result {
  const { unrepaired } = run;
  const { participants } = unrepaired.setup.config;
  const decided = participants.filter((id) => decisionAt(unrepaired, id) !== null);
  const [first] = decided;
  if (first === undefined) return { says: say('nothing'), because: say('nothing.because') };
  const decision = decisionAt(unrepaired, first);
  const values = {
    ...namesFor(unrepaired, 'who', decided),
    all: decided.length === participants.length ? 'yes' : 'no',
  };
  return {
    says: say(`agrees.${decision}`, values),
    because: isOnlyRestart(run) ? say('restart') : (whyNobodyWaits(run) ?? tell(`claim.all.${decision}.because`)),
  };
}

/** The last participant that decided without the coordinator. If there is none, how the transfer ended. */
function whyNobodyWaits({ unrepaired, step }: FaultRun): Sentence | null {
  const reached = [...slice(unrepaired.milestones)].filter((milestone) => milestone.step > step);
  const told = reached.flatMap((milestone) => claims(rewind(unrepaired, milestone.step))[0] ?? []);
  // A new coordinator decides nothing for a participant that has already decided.
  const alone = told.findLast(({ kind, source }) => withoutCoordinator.includes(kind) && source !== 'earlierDecision');
  return alone?.says ?? told.findLast(({ kind }) => kind === 'all.commit' || kind === 'all.abort')?.because ?? null;
}

const withoutCoordinator: readonly ClaimKind[] = [
  'peer',
  'timer.commit',
  'timer.abort',
  'leads.commit',
  'leads.abort',
  'takesOver',
  'unasked',
  'helps',
];
