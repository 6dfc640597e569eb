import { waitingMessages } from '../../../../engine/kernel/by-hand';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { arrivalIn, newlyBroken } from '../../../../engine/kernel/run';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { slice } from '../../../../engine/kernel/vector';
import { hasCutLink, isRunning, nameIn, processOf } from '../../../../engine/kernel/world';
import { handFired } from '../../../shared/hand-fired';
import { about, alarm, claim, news } from '../../../shared/story';
import { transactionId } from '../../model/messages';
import { sumOf } from '../../model/processes';
import { decisionIn } from '../../model/records';
import { claimOf, factClaim, whatIf } from './claim';
import { type CommitPast, type Course, choiceBefore, courseOf, decisionsIn, rulesIn } from './course';
import type { Claim } from './kinds';
import { fact, namesFor, say } from './parts';
import { timeoutCause } from './timeouts';

/** The most important one first. */
const order = [
  ...['uniform-agreement', 'commit-validity', 'stable-decisions', 'client-told-decision', 'sum-of-accounts'],
  'locks-released',
];

/** A property that this transaction has broken. It is the heaviest claim, until the user does something else. */
export function brokenClaims(past: CommitPast, course: Course): readonly Claim[] {
  const broken = [...slice(past.violations)].filter(({ step }) => step >= course.from);
  const [first, ...others] = order.flatMap((id) => broken.find(({ invariant }) => invariant === id) ?? []);
  if (first === undefined) return [];
  // The coordinator may have begun the next transaction since.
  const its = courseOf(past, Number(first.facts.tx)) ?? course;
  const { commits, aborts } = sidesOf(past, its);
  // A process that has lost its decision can disagree only with itself.
  const isAlone = first.invariant === 'uniform-agreement' && (commits.length === 0 || aborts.length === 0);
  const found = (isAlone && others.find(({ invariant }) => invariant === 'stable-decisions')) || first;
  const weight = newlyBroken(past).includes(found) ? alarm : news;
  const { process, without, before, now, told, decision } = found.facts;
  const name = typeof process === 'number' ? nameIn(past, process) : '';
  if (found.invariant === 'uniform-agreement') {
    const decided = its.milestones.findLast(({ step }) => step === found.step);
    const cause =
      past.setup.config.variant === 'book' ? timeoutCause(decided && choiceBefore(past, decided)) : undefined;
    return [{ ...disagreement(past, its), weight, tone: 'broken', cause }];
  }
  const values = {
    ...{ name, before: before ?? 0, now: now ?? 0, told: told ?? '', decision: decision ?? '' },
    ...namesFor(past, 'who', (without ?? []) as readonly ProcessId[]),
  };
  const actor = typeof process === 'number' ? (process as ProcessId) : null;
  const because = say(`claim.${reason(past, course)}`, values);
  const says = say(`claim.broken.${found.invariant}`, values);
  return [claim('broken', says, weight, { actor, because, about: actor === null ? [] : about(actor), tone: 'broken' })];
}

/**
 * What a disagreement has done, if the user has acted since. The newer claims get this as their reason, because no act repairs
 * it. Null if nothing is left to say.
 */
export function lastingDamage(past: CommitPast, course: Course): Sentence | null {
  const broken = [...slice(past.violations)].filter(({ step }) => step >= course.from);
  const found = broken.find(({ invariant }) => invariant === 'uniform-agreement');
  if (found === undefined || newlyBroken(past).includes(found)) return null;
  const { commits, aborts } = sidesOf(past, course);
  // The only process that had committed can have lost its disk, and then abort.
  if (commits.length === 0 || aborts.length === 0) return null;
  const sum = broken.find(({ invariant }) => invariant === 'sum-of-accounts');
  const missing = sum === undefined ? 0 : Number(sum.facts.before) - sumOf(past.head.world);
  return fact('claim.broken.remains', {
    ...{ ...namesFor(past, 'commit', commits), ...namesFor(past, 'abort', aborts) },
    ...{ money: missing > 0 ? 'missing' : missing < 0 ? 'extra' : 'same', amount: Math.abs(missing) },
  });
}

/** Who has committed, and who has aborted. */
function sidesOf(past: CommitPast, course: Course) {
  const { participants, coordinator } = past.setup.config;
  // The disk comes first. A process can crash before its milestone, or later abort a transaction that has no number.
  const decisionOf = (id: ProcessId) =>
    decisionIn(processOf(past.head.world, id)?.disk.stable.log ?? [], transactionId(course.tx)) ??
    decisionsIn(course).get(id);
  const isAmongThem = new Set(participants.flatMap((id) => decisionOf(id) ?? [])).size > 1;
  // If the participants agree, the coordinator is the one that decided otherwise.
  const among = isAmongThem ? participants : [coordinator, ...participants];
  const deciding = (decision: string) => among.filter((id) => decisionOf(id) === decision);
  return { isAmongThem, commits: deciding('commit'), aborts: deciding('abort') };
}

function disagreement(past: CommitPast, course: Course): Claim {
  const { coordinator } = past.setup.config;
  const { isAmongThem, commits, aborts } = sidesOf(past, course);
  const informed = course.milestones.filter(
    ({ milestone, process }) => milestone === 'preCommitted' && process !== coordinator,
  );
  const values = {
    ...{ ...namesFor(past, 'commit', commits), ...namesFor(past, 'abort', aborts) },
    ...namesFor(
      past,
      'who',
      [...new Set(informed.map(({ process }) => process))].sort((a, b) => a - b),
    ),
  };
  const more = { about: about(...commits, ...aborts) };
  const why = reason(past, course);
  const backup = course.milestones.find(
    (each) => each.milestone === 'aborted' && rulesIn(choiceBefore(past, each)).has('none-precommitted'),
  );
  if (why === 'broken.skeen' && backup !== undefined)
    return factClaim(
      'disagree',
      null,
      { ...values, name: nameIn(past, backup.process) },
      { ...more, why: 'broken.backup' },
    );
  if (why !== 'broken.book') return claimOf('disagree', null, values, { ...more, why });
  const own = course.milestones.find(({ milestone, process }) => milestone === 'decided' && process === coordinator);
  const hasForgotten = own !== undefined && rulesIn(choiceBefore(past, own)).has('recovers-undecided');
  const withCoordinator = { ...values, coordinator: nameIn(past, coordinator) };
  if (!isAmongThem) {
    const alone = hasForgotten ? 'broken.returned' : 'broken.alone';
    return claimOf('disagree', null, withCoordinator, { ...more, why: alone });
  }
  // A participant that fails has had PreCommit, and needs no timer to abort.
  const causes = course.milestones
    .filter(({ milestone, process }) => milestone === 'aborted' && process !== coordinator)
    .map((reached) => {
      const choice = choiceBefore(past, reached);
      return { id: reached.process, rules: rulesIn(choice), sender: arrivalIn(choice)?.from };
    });
  const failed = causes.filter(({ rules }) => rules.has('execution-failed')).map(({ id }) => id);
  if (failed.length > 0)
    return factClaim(
      'disagree',
      null,
      { ...values, ...namesFor(past, 'who', failed) },
      { ...more, why: 'broken.failed' },
    );
  const isObeyed = causes.length > 0 && causes.every(({ sender }) => sender === coordinator);
  if (hasForgotten && isObeyed) return factClaim('disagree', null, withCoordinator, { ...more, why: 'broken.obeyed' });
  const isPartly =
    informed.length > 0 && causes.length > 0 && causes.every(({ rules }) => rules.has('ready-times-out'));
  const { world } = past.head;
  const better = hasCutLink(world) ? whatIf('skeen', {}, 'open main-skeen') : null;
  if (!isPartly) return claimOf('disagree', null, values, { ...more, why, next: better });
  return factClaim('disagree', null, values, { ...more, why: 'broken.partly' });
}

/** Whether the user has fired a timer although a message or the coordinator would have come first. */
const isHurried = (past: CommitPast, { from }: Course): boolean =>
  handFired(past, from).some(
    ({ world, overtakes }) =>
      overtakes(past.setup.config.coordinator) ||
      waitingMessages(world).some(({ to }) => isRunning(processOf(world, to))),
  );

/** With intact disks, two-phase commit breaks only if a rule is off. The timers of the book variant break it anyway. */
function reason(past: CommitPast, course: Course): string {
  const { rulesOff, config } = past.setup;
  if (rulesOff.length === 0 && isHurried(past, course)) return 'broken.byHand';
  const haveTimersDecided = [...slice(past.steps, course.from)].some((step) => {
    const rules = rulesIn(step);
    return rules.has('timeout-commits') || rules.has('ready-times-out');
  });
  const [off] = rulesOff;
  if (off === undefined || haveTimersDecided) return `broken.${config.variant === 'book' ? 'book' : 'skeen'}`;
  return `off.${off}`;
}
