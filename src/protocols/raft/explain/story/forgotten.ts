import type { Past } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Violation } from '../../../../engine/kernel/protocol';
import { actorOf, arrivalIn } from '../../../../engine/kernel/run';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { slice } from '../../../../engine/kernel/vector';
import { nameIn, processOf } from '../../../../engine/kernel/world';
import { type Forgotten, forgottenIn } from '../../../shared/forgotten';
import { unusual } from '../../../shared/key-sentences';
import { about } from '../../../shared/story';
import { agreeAt, isUpToDate, lastIndex, lastPosition, type Position } from '../../model/log';
import type { Raft } from '../../model/state';
import { type Server, stableOf } from '../cluster';
import type { Event } from './event';
import type { Claim } from './kinds';
import { claimOf, say } from './say';

// What the story says after the act `forget`.

type Lost = Forgotten<Raft>;

/** What the disk had before the act. */
export function had(past: Past<Raft>, { what, process, count, before, after }: Lost): Sentence {
  const { term, votedFor, log } = before;
  if (what !== 'vote' || votedFor === null)
    return say('because.had.entry', { count, index: lastIndex(log), first: lastIndex(after.log) + 1 });
  return say('because.had.vote', { term, first: votedFor === process ? 'self' : nameIn(past, votedFor) });
}

const votesLostIn = (past: Past<Raft>, term: unknown): readonly Lost[] =>
  forgottenIn(past).filter(({ what, before }) => what === 'vote' && before.term === term);

/** The server for which the actor had voted in this term, before it forgot that. */
export const forgottenVote = ({ past, step, actor }: Event, term: number): ProcessId | null =>
  votesLostIn(past, term).findLast((each) => each.process === actor && each.step < step.index)?.before.votedFor ?? null;

/** The loss of entries that the actor has neither got back nor replaced. */
function stillMissing({ past, step, world, actor }: Event): Lost | undefined {
  const { log } = stableOf(processOf(world, actor) as Server);
  const end = lastIndex(log);
  return forgottenIn(past).find(
    ({ process, step: then, what, before }) =>
      process === actor &&
      then < step.index &&
      what === 'entry' &&
      end < lastIndex(before.log) &&
      agreeAt(before.log, log, end),
  );
}

/** The end of its log that a candidate has named to the actor. It can have forgotten entries itself since then. */
function offeredEnd({ past, step, actor }: Event, since: number, candidate: ProcessId, term: number): Position | null {
  for (const each of slice(past.steps, since, step.index + 1)) {
    const arrival = actorOf(each) === actor ? arrivalIn(each) : null;
    if (arrival?.from === candidate && arrival.message.type === 'RequestVote' && arrival.message.term === term)
      return arrival.message.last;
  }
  return null;
}

/** A vote that the voter would have refused with its whole log. */
export function toldBlindVote(event: Event, candidate: ProcessId, term: number): Claim | null {
  const { world, actor } = event;
  const lost = stillMissing(event);
  const theirs = lost && offeredEnd(event, lost.step, candidate, term);
  if (!lost || !theirs || isUpToDate(theirs, lastPosition(lost.before.log))) return null;
  const values = { voter: lost.name, name: nameIn(world, candidate), term };
  const because = unusual(say('because.blindVote', { count: lost.count, name: values.name }));
  return claimOf('votesIn', actor, values, { because, about: about(actor, candidate), isKey: true });
}

/** A candidate that lacks forgotten entries can win without them. */
export function withShorterLog(event: Event, claim: Claim | null): Claim | null {
  const lost = claim?.kind === 'campaigns' && !claim.because?.isUnusual ? stillMissing(event) : undefined;
  return claim && lost ? { ...claim, because: unusual(say('because.shorterLog', { count: lost.count })) } : claim;
}

export const blame = ({ name, what, count }: Lost): Sentence => say('because.forgot', { name, what, count });

/** The loss that fits a broken property: the vote in that term, or the entry at that index. */
export function lossBehind(past: Past<Raft>, { invariant, facts }: Violation): Sentence | null {
  const index = Number(facts.index);
  const lost =
    invariant === 'election-safety'
      ? votesLostIn(past, facts.term).at(-1)
      : ['leader-completeness', 'state-machine-safety'].includes(invariant)
        ? forgottenIn(past).findLast(
            ({ before, after }) => lastIndex(after.log) < index && index <= lastIndex(before.log),
          )
        : undefined;
  return lost === undefined ? null : blame(lost);
}

/** Takes from a claim what is true only if the disks keep everything. Null if that is the claim itself. */
export function despiteLosses(past: Past<Raft>, claim: Claim): Claim | null {
  const all = forgottenIn(past);
  if (all.length === 0) return claim;
  const { kind, says, because } = claim;
  const hasLostVote = votesLostIn(past, says.values.term).length > 0;
  // A candidate can count a vote that no disk has.
  if (kind === 'split') return hasLostVote ? null : claim;
  if ((kind === 'leads' || kind === 'campaigns') && hasLostVote)
    return { ...claim, because: because && { ...because, values: { ...because.values, isWeak: true } } };
  const isUnfounded = kind === 'noneUp' || ((kind === 'committed' || kind === 'older') && past.violations.length > 0);
  return isUnfounded ? { ...claim, because: null } : claim;
}
