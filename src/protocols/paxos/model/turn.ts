import type { Effect, Facts } from '../../../engine/kernel/protocol';
import * as shared from '../../shared/turn';
import type { PaxosRule } from './rules';
import type { Paxos, PaxosContext, PaxosEvent, ProposerContext } from './state';

export type PaxosEffect = Effect<Paxos>;
export type Turn = shared.Turn<Paxos, PaxosContext>;
export { know, reach, reply, send, sendOnceSaved, startTimer, stopTimer, write } from '../../shared/turn';

export const knowProposer = (turn: Turn, change: Partial<ProposerContext>): void =>
  shared.know(turn, { proposer: { ...turn.context.proposer, ...change } });

export const because = (turn: Turn, rule: PaxosRule, facts: Facts): void => shared.because(turn, rule, facts);

/** A vote counts once it is on disk. Before that, a crash can undo it. */
export function noteSaved(turn: Turn, { stable }: Extract<PaxosEvent, { readonly kind: 'synced' }>): void {
  const { accepted } = turn.context.durable;
  shared.noteSaved(turn, stable);
  if (stable.accepted !== null && stable.accepted !== accepted) shared.reach(turn, 'accepted', { ...stable.accepted });
}
