import type { Facts } from '../../../../engine/kernel/protocol';
import * as shared from '../../../shared/turn';
import type { CommitRule } from './rules';
import type { CommitContext, CommitEvent, PaxosCommit } from './state';
import { textOf } from './votes';

export type Turn = shared.Turn<PaxosCommit, CommitContext>;
export { know, reach, reply, send, sendOnceSaved, startTimer, stopTimer, write } from '../../../shared/turn';
export const because = (turn: Turn, rule: CommitRule, facts: Facts): void => shared.because(turn, rule, facts);

/** A vote or an outcome counts once it is on disk. Before that, a crash can undo it. */
export function noteSaved(turn: Turn, { stable }: Extract<CommitEvent, { readonly kind: 'synced' }>): void {
  const { vote, votes, outcome } = turn.context.durable;
  shared.noteSaved(turn, stable);
  if (stable.vote !== vote) shared.reach(turn, 'voted', { value: stable.vote });
  if (stable.votes !== votes) shared.reach(turn, 'accepted', { votes: stable.votes.map(textOf) });
  if (stable.outcome !== outcome) shared.reach(turn, 'saved', { decision: stable.outcome });
}
