import type { ProcessId } from '../../../../engine/kernel/ids';
import { last } from '../../../../engine/kernel/vector';
import { isRunning } from '../../../../engine/kernel/world';
import { sendersTo } from '../../../shared/upcoming';
import type { PaxosCommit } from '../../model/commit/state';
import { isQuorum, type Phase } from '../../model/quorums';
import type { CommitTrace } from '../commit-fixture';
import { idOf, knownBy, processNamed, reached, type Value } from './evidence';
import type { Truth as AnyTruth } from './problems';

/** Checks a sentence about a run that ends now. It uses only disks, milestones and effects, not the code of the story. */
type Truth = AnyTruth<PaxosCommit>;

const stableOf = (past: CommitTrace, name: Value) =>
  knownBy(past, name)?.stable ?? processNamed(past, name)?.disk.stable;
const participantsIn = ({ setup, head }: CommitTrace) =>
  head.world.processes.filter(({ id }) => setup.config.participants.includes(id));
const isCorrect = ({ setup }: CommitTrace): boolean => setup.rulesOff.length === 0;

/** For each ballot, the acceptors that have ever had a value for a participant on disk. */
function groupsWith(past: CommitTrace, i: number, value: string): readonly (readonly ProcessId[])[] {
  const groups = new Map<string, Set<ProcessId>>();
  for (const { process, facts } of reached(past, 'accepted')) {
    const vote = (facts.votes as readonly string[])[i] ?? '-';
    if (vote.endsWith(`: ${value}`)) groups.set(vote, (groups.get(vote) ?? new Set()).add(process));
  }
  return [...groups.values()].map((group) => [...group]);
}
const suffices = ({ setup: { config } }: CommitTrace, phase: Phase, have: readonly ProcessId[]): boolean =>
  isQuorum(config.quorums, config.acceptors, phase, have);
const chosenAs = (past: CommitTrace, value: string): readonly number[] =>
  past.setup.config.participants.flatMap((_, i) =>
    groupsWith(past, i, value).some((group) => suffices(past, 'accept', group)) ? [i] : [],
  );
const upAcceptors = ({ head, setup }: CommitTrace): readonly ProcessId[] =>
  head.world.processes.flatMap((each) =>
    setup.config.acceptors.includes(each.id) && each.status === 'up' ? each.id : [],
  );
export const canFinish = (past: CommitTrace): boolean =>
  suffices(past, 'promise', upAcceptors(past)) && suffices(past, 'accept', upAcceptors(past));
const isWhole = ({ head }: CommitTrace): boolean => head.world.links.every((row) => row.every(({ cut }) => !cut));
const hasBallot: Truth = (past, { name, ballot }) =>
  reached(past, 'prepared', name).some(({ facts }) => facts.ballot === ballot);
const allAre =
  (outcome: string): Truth =>
  (past, { count }) =>
    participantsIn(past).length === count && participantsIn(past).every(({ disk }) => disk.stable.outcome === outcome);
const isProposed =
  (value: string): Truth =>
  (past, { name, ballot }) =>
    reached(past, 'proposed', name).some(
      ({ facts }) => facts.ballot === ballot && (facts.votes as readonly string[]).includes(value),
    );
const keepsOnly =
  (value: string): Truth =>
  (past, { name, ballot }) =>
    reached(past, 'proposed', name).some(
      ({ facts }) => facts.ballot === ballot && (facts.votes as readonly string[]).every((vote) => vote === value),
    );
const lastResult = ({ head }: CommitTrace) => {
  const outcome = last(head.world.requests)?.outcome;
  return outcome?.type === 'answered' ? outcome.result : null;
};

const isBlocked: Truth = (past, { name, count }) =>
  !isRunning(processNamed(past, name)) &&
  past.setup.config.acceptors.length === 1 &&
  participantsIn(past).filter(
    ({ id, disk: { stable } }) =>
      stable.vote === 'prepared' &&
      stable.outcome === null &&
      sendersTo(past.head.world, id, ({ type }) => type === 'Commit' || type === 'Abort').length === 0,
  ).length >= Number(count);

/** These must hold as long as the page says them. */
export const lastingTruths: Readonly<Record<string, Truth>> = {
  'claim.waitFor': (past, { count }) => participantsIn(past).length === count && reached(past, 'begun').length === 0,
  'claim.transfer': (past, { name, amount }) =>
    reached(past, 'begun', name).some(({ facts }) => facts.amount === amount),
  'claim.requested': (past, { name }) => reached(past, 'requested', name).length > 0,
  'claim.saidYes': (past, { name }) => {
    const disk = processNamed(past, name)?.disk.stable;
    return disk?.vote === 'prepared' && stableOf(past, name)?.outcome === null;
  },
  'claim.saidNo': (past, { name }) =>
    stableOf(past, name)?.vote === 'aborted' && stableOf(past, name)?.outcome === 'abort',
  'claim.fixed.commit': (past) =>
    (!isCorrect(past) || chosenAs(past, 'prepared').length === participantsIn(past).length) &&
    reached(past, 'decided').length === 0 &&
    reached(past, 'finished').every(({ facts }) => facts.decision !== 'commit'),
  'claim.fixed.abort': (past) => chosenAs(past, 'aborted').length > 0,
  'claim.asksToFinish': (past, { name, to }) =>
    reached(past, 'asked', name).some(({ facts }) => facts.to === idOf(past, to)),
  'claim.stopsWaiting': hasBallot,
  'claim.startsBallot': hasBallot,
  'claim.takesOver': hasBallot,

  'claim.triesAgain': (past, values) => hasBallot(past, values) && reached(past, 'prepared', values.name).length > 1,
  'claim.proposesNo': isProposed('aborted'),
  'claim.proposesYes': isProposed('prepared'),
  'claim.ignoresVotes': isProposed('aborted'),
  'claim.keepsYes': keepsOnly('prepared'),
  'claim.keepsNo': isProposed('aborted'),
  'claim.decided.commit': (past) =>
    !isCorrect(past) || chosenAs(past, 'prepared').length === participantsIn(past).length,
  'claim.decided.abort': (past) => !isCorrect(past) || chosenAs(past, 'aborted').length > 0,
  // The cards show the disks.
  'claim.commits': (past, { name }) => processNamed(past, name)?.disk.stable.outcome === 'commit',
  'claim.undoes': (past, { name }) => processNamed(past, name)?.disk.stable.outcome === 'abort',
  'claim.abortsUnasked': (past, { name }) => reached(past, 'voted', name).length === 0,
  'claim.all.commit': allAre('commit'),
  'claim.all.abort': allAre('abort'),
  'claim.readWaits': (past, { name }) =>
    stableOf(past, name)?.vote === 'prepared' && stableOf(past, name)?.outcome === null,
  'claim.reads': (past, { balance }) => lastResult(past)?.value === String(balance),
  'claim.tooLateNow': (past) => lastResult(past)?.error === 'TOOLATE',
  'claim.cannotBegin': (past) => lastResult(past)?.error === 'NOTPAYER',
  'claim.tooPoor': (past) => lastResult(past)?.error === 'FUNDS',
  'claim.cannotTake': (past) => lastResult(past)?.error === 'NOTAPARTICIPANT',
  'claim.willRefuse': (past, { name }) => knownBy(past, name)?.refuses === true,
  'claim.stillBlocked': (past, { to, count }) => isBlocked(past, { name: to ?? '', count: count ?? 0 }),
  'claim.blocked': (past, values) => isBlocked(past, values),
};

/** These must hold when the page begins to say them. */
export const firstTruths: Readonly<Record<string, Truth>> = {
  'because.fixed.commit': (past, { need, of }) => {
    const { acceptors } = past.setup.config;
    return (
      acceptors.length === of &&
      chosenAs(past, 'prepared').every((i) =>
        groupsWith(past, i, 'prepared').some(({ length }) => length >= Number(need)),
      )
    );
  },
  'because.fixed.abort': (past, { count }) => chosenAs(past, 'aborted').length === count,
  'because.canFinish': (past) => isWhole(past) && canFinish(past),
  'because.enoughLeft': (past, { left }) => isWhole(past) && upAcceptors(past).length === left && canFinish(past),
  'because.tooFewLeft': (past, { need, quorums }) =>
    quorums === 'grid' ? !canFinish(past) : upAcceptors(past).length < Number(need),
  'because.keepsYes': (past, { name }) =>
    knownBy(past, name)?.promises.some(({ votes }) => votes.some((vote) => vote !== null)) === true,
  'because.proposesNo': (past, { name, count }) =>
    past.setup.config.participants.filter((_, i) =>
      knownBy(past, name)?.promises.every(({ votes }) => votes[i] == null),
    ).length === count,
  'because.commits': (past, { name, balance }) => stableOf(past, name)?.balance === balance,
  'because.undoes': (past, { name, balance }) => stableOf(past, name)?.balance === balance,
  'because.hears': ({ setup }) => setup.config.direct,
  'because.saidNo': (past, { name }) => stableOf(past, name)?.redo === null,
  'because.delays': (_, { count, path }) => path === 'long' || String(path).split(' → ').length === Number(count) + 1,
};
