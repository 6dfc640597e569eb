import type { ProcessId } from '../../../../engine/kernel/ids';
import { arrivalIn } from '../../../../engine/kernel/run';
import type { Step } from '../../../../engine/kernel/trace';
import { at } from '../../../../engine/kernel/vector';
import { isRunning, nameIn, processOf } from '../../../../engine/kernel/world';
import { unusual } from '../../../shared/key-sentences';
import { provedIf, statedAs } from '../../../shared/proved';
import { about } from '../../../shared/story';
import { transactionId } from '../../model/messages';
import { type CommitProcess, isInDoubt, stableOf } from '../../model/processes';
import { hasRecord } from '../../model/records';
import type { AtomicCommit } from '../../model/state';
import { chapter, claimOf, ifAllSaidYes, waitsForOthers, whatIf } from './claim';
import { type CommitPast, type Course, choiceBefore, decisionsIn, type Milestone, rulesIn } from './course';
import type { Claim, ClaimKind } from './kinds';
import { newerTransaction, shownState } from './newest';
import { namesFor, say } from './parts';
import { timeoutCause } from './timeouts';
import { underWay } from './under-way';

/** Their usual reason stays true after a broken assumption. */
const withProvedReason: readonly ClaimKind[] = [
  'told.commit',
  'told.abort',
  'peer',
  'timer.commit',
  'timer.abort',
  'leads.abort',
];

/** A participant commits or aborts. Of several that do so for the same reason, only the first is news, and the last. */
export function decisionNews(
  past: CommitPast,
  course: Course,
  reached: Milestone,
  before: readonly Milestone[],
): Claim | null {
  const kind = kindOf(past, reached, before);
  const isKnown = before.some(
    (each) =>
      each.milestone === reached.milestone && kindOf(past, each, before.slice(0, before.indexOf(each))) === kind,
  );
  const finished = finish(past, { ...course, milestones: [...before, reached] });
  const isTold = ['peer', 'alone', 'timer', 'leads'].includes(kind);
  if (kind === 'refused' || isKnown) return finished;
  const { from, balance, reason, source, isProved = false } = factsOf(past, reached);
  const isPresumed = source === 'presumption';
  if (finished !== null && !isTold && !isPresumed) return finished;
  const decision = reached.milestone === 'committed' ? 'commit' : 'abort';
  const values = {
    name: nameIn(past, reached.process),
    from: from === null ? '' : nameIn(past, from),
    balance,
    decision,
  };
  const id: ClaimKind = kind === 'told' || kind === 'timer' || kind === 'leads' ? `${kind}.${decision}` : kind;
  const cause = kind === 'timer' ? timeoutCause(choiceBefore(past, reached)) : undefined;
  // The last one to decide also says how, if no coordinator has told it from its records.
  if (finished !== null)
    return {
      ...finished,
      cause,
      because: unusual(provedIf(isPresumed && isProved, say(`claim.${isPresumed ? reason : id}`, values))),
    };
  const told = claimOf(id, reached.process, values, {
    about: about(reached.process, ...(from === null ? [] : [from])),
    why: reason ?? (kind === 'leads' && decision === 'commit' ? ifAllSaidYes(past, `${id}.because`) : `${id}.because`),
    isProved: reason === null ? withProvedReason.includes(id) : isProved,
    surprise: source ?? reason,
    cause,
    ...(source && { source }),
  });
  if (kind === 'helps') return statedAs('atomic-commit.story.stated.noYes', told);
  return kind === 'unasked' || kind === 'untouched' ? statedAs('atomic-commit.story.stated.aborts', told) : told;
}
type Kind =
  | ('told' | 'untouched' | 'answered' | 'peer' | 'timer' | 'guess' | 'leads' | 'last' | 'alone' | 'failed')
  | ('helps' | 'unasked' | 'ownLog' | 'refused');

const kindOfRule: Readonly<Record<string, Kind>> = {
  ...{ 'vote-no': 'refused', 'execution-failed': 'failed', 'decides-alone': 'guess', 'last-to-fail-decides': 'last' },
  ...{ 'timeout-commits': 'timer', 'ready-times-out': 'timer' },
  ...{ 'some-aborted': 'leads', 'some-committed': 'leads', 'none-precommitted': 'leads', 'some-precommitted': 'leads' },
};

/** Why a participant decided. */
function kindOf(past: CommitPast, reached: Milestone, before: readonly Milestone[]): Kind {
  const choice = choiceBefore(past, reached);
  const rules = rulesIn(choice);
  const alone = rules.get('aborts-alone');
  if (alone !== undefined)
    return alone.reason === 'notAsked' ? 'unasked' : alone.reason === 'ownLog' ? 'ownLog' : 'helps';
  if (rules.has('last-to-fail-decides') && past.setup.rulesOff.includes('last-to-fail-decides')) return 'alone';
  for (const rule of rules.keys()) if (kindOfRule[rule] !== undefined) return kindOfRule[rule];
  const arrival = arrivalIn(choice);
  const mine = before.filter(({ process }) => process === reached.process).map(({ milestone }) => milestone);
  const isDecision = decisionMessages.includes(arrival?.message.type ?? '');
  if (!isDecision && mine.includes('backupElected')) return 'leads';
  if (arrival?.from !== past.setup.config.coordinator && !before.some(({ milestone }) => milestone === 'backupElected'))
    return 'peer';
  if (mine.includes('inDoubt')) return 'answered';
  const isUnlocked = rulesIn(at(past.steps, reached.step)).has('lock-released');
  return isUnlocked || reached.milestone === 'committed' ? 'told' : 'untouched';
}
const decisionMessages: readonly string[] = ['COMMIT', 'doCommit', 'ROLLBACK', 'Abort'];

interface Circumstances extends Pick<Claim, 'source'> {
  readonly from: ProcessId | null;
  readonly balance: number;
  readonly reason: string | null;
  /** Whether that reason stays true after a broken assumption. */
  readonly isProved?: boolean;
}

export function factsOf(past: CommitPast, reached: Milestone): Circumstances {
  const choice = choiceBefore(past, reached);
  const balance = Number(rulesIn(at(past.steps, reached.step)).get('lock-released')?.balance ?? 0);
  const rules = rulesIn(choice);
  const isHasty = rules.has('some-precommitted') && reached.milestone === 'aborted';
  if (
    reached.milestone === 'committed' &&
    Number(rules.get('last-to-fail-decides')?.precommitted) > 0 &&
    !past.setup.rulesOff.includes('last-to-fail-decides')
  )
    return { from: null, balance, reason: ifAllSaidYes(past, 'last.precommitted') };
  const from = arrivalIn(choice)?.from ?? null;
  if (from === past.setup.config.coordinator && wasPresumed(past, reached))
    return {
      from,
      balance,
      reason: hasEnded(past, reached) ? 'answered.forgotten' : 'answered.presumed',
      isProved: !hasEnded(past, reached),
      source: 'presumption',
    };
  if (isHasty) return { from, balance, reason: 'leads.hasty' };
  const rule = ['some-aborted', 'some-committed'].find((each) => rules.has(each));
  return rule === undefined
    ? { from, balance, reason: null }
    : { from, balance, reason: `leads.${rule}`, isProved: true, source: 'earlierDecision' };
}

/** After `end`, the coordinator no longer looks at its decision. */
const hasEnded = ({ head, setup }: CommitPast, { facts }: Milestone): boolean =>
  hasRecord(
    processOf(head.world, setup.config.coordinator)?.disk.stable.log ?? [],
    transactionId(Number(facts.tx)),
    'end',
  );

/** Whether the coordinator had no record when it sent the decision that this participant has got. */
function wasPresumed(past: CommitPast, reached: Milestone): boolean {
  const causeOf = (step?: Step<AtomicCommit>) => at(past.steps, step?.cause ?? -1);
  // The answer waits in the outbox, so it leaves one step later.
  const rules = rulesIn(causeOf(causeOf(choiceBefore(past, reached))));
  return rules.has('presumes-abort') || rules.has('presumes-commit');
}

/** The participants that come from an earlier transaction, and have missed the question of this aborted one. They reach no milestone. */
function unaskedIn(
  { head: { world }, setup }: CommitPast,
  course: Course,
  state: 'idle' | 'aborted',
): readonly ProcessId[] {
  if (decisionsIn(course).get(setup.config.coordinator) !== 'abort') return [];
  return world.processes
    .filter((process) => newerTransaction(process, world) === course.tx && shownState(process, world) === state)
    .map(({ id }) => id)
    .filter((id) => course.milestones.every(({ process }) => process !== id))
    .filter((id) => !underWay(world).some(({ to, message }) => to === id && 'change' in message));
}

/** Whether the decision is on its way to a participant that has missed the question, or to its disk. */
const isAboutToAbort = ({ head: { world } }: CommitPast, { tx }: Course, id: ProcessId): boolean =>
  hasRecord(stableOf(processOf(world, id) as CommitProcess).log, transactionId(tx), 'abort') ||
  underWay(world).some(({ to, message }) => to === id && message.tx === tx && decisionMessages.includes(message.type));

/** The result, if the last acknowledgement has come from a participant that was never asked. */
export const lateResult = (past: CommitPast, course: Course): Claim | null =>
  unaskedIn(past, course, 'aborted').length > 0 ? finish(past, course) : null;

/** The result of a transaction. Null while a running participant is left without a decision. */
export function finish(past: CommitPast, course: Course): Claim | null {
  const { world } = past.head;
  const { config } = past.setup;
  const { participants, coordinator } = config;
  const decisions = new Map(decisionsIn(course));
  for (const id of unaskedIn(past, course, 'aborted')) decisions.set(id, 'abort');
  const unasked = unaskedIn(past, course, 'idle').filter((id) => !isAboutToAbort(past, course, id));
  const decided = participants.filter((id) => decisions.has(id));
  const open = participants.filter((id) => !decisions.has(id));
  const [decision, ...others] = new Set(decided.map((id) => decisions.get(id)));
  const isPending = open.some((id) => isRunning(processOf(world, id)) && !unasked.includes(id));
  if (decision === undefined || others.length > 0 || isPending) return null;
  // A participant that has aborted can crash before that is on its disk.
  const inDoubt = participants.filter((id) => isInDoubt(processOf(world, id) as CommitProcess));
  const values = {
    ...namesFor(past, 'who', decided),
    all: open.length === 0 ? 'yes' : 'no',
    ...namesFor(past, 'absent', inDoubt.length > 0 ? inDoubt : open),
  };
  const decidesByTimer = config.variant === 'book' && config.recovery === 'timer';
  const free = unasked.length === open.length ? 'unasked' : 'absentFree';
  const why =
    open.length === 0 ? `${decision}.because` : inDoubt.length === 0 ? free : decidesByTimer ? 'absentTimer' : 'absent';
  // Without the rule about its disk, a crash can still undo the commit of a participant.
  const isSure =
    why === 'absent'
      ? waitsForOthers(past)
      : why !== 'commit.because' || !past.setup.rulesOff.includes('decision-before-ack');
  const last = nameIn(past, participants.at(-1) ?? coordinator);
  const isReady = world.processes.every(isRunning);
  const name = nameIn(past, coordinator);
  const again = `${name} transfer 10`;
  const next =
    decision === 'commit'
      ? whatIf('refusesNext', { name: last }, `${last} refuse`, again)
      : whatIf('transfer', { name }, again);
  // A coordinator that runs and has not decided can still disagree.
  const isDone = open.length === 0 && (decisions.has(coordinator) || !isRunning(processOf(world, coordinator)));
  return claimOf(`all.${decision}`, decided.length === 1 ? (decided[0] ?? null) : null, values, {
    ...{ chapter: isDone ? chapter('done') : null, about: about(...decided) },
    why: isSure ? `all.${why}` : null,
    isProved: why === 'absentFree',
    surprise: open.length === 0 ? null : why,
    next: isReady ? next : null,
  });
}
