import type { Past } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { nameIn } from '../../../../engine/kernel/world';
import { type Forgotten, forgottenIn } from '../../../shared/forgotten';
import { lastIndex } from '../../model/log';
import type { Raft } from '../../model/state';
import type { Event } from './event';
import { fact } from './say';

// What the story says after the act `forget`.

type Lost = Forgotten<Raft>;

/** What the disk had before the act. */
export function had(past: Past<Raft>, { what, process, count, before, after }: Lost): Sentence {
  const { term, votedFor, log } = before;
  if (what !== 'vote' || votedFor === null)
    return fact('because.had.entry', { count, index: lastIndex(log), first: lastIndex(after.log) + 1 });
  return fact('because.had.vote', { term, first: votedFor === process ? 'self' : nameIn(past, votedFor) });
}

/** The server for which the actor had voted in this term, before it forgot that. */
export const forgottenVote = ({ past, step, actor }: Event, term: number): ProcessId | null =>
  forgottenIn(past).findLast(
    (each) => each.process === actor && each.step < step.index && each.what === 'vote' && each.before.term === term,
  )?.before.votedFor ?? null;
