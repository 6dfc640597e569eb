import type { ProcessId } from '../../../engine/kernel/ids';
import { learn } from './proposer';
import { isQuorum, quorumsIn } from './quorums';
import type { Arrival, PaxosContext, Proposal, Votes } from './state';
import { because, know, send, type Turn } from './turn';

/** A value is chosen once a quorum has accepted it in one ballot (Lamport 2001, section 2.3). */
const decisionIn = ({ config, heard }: PaxosContext): Votes | undefined =>
  Object.values(heard).find(({ ballot, by }) =>
    isQuorum(quorumsIn(config.quorums, ballot), config.acceptors, 'accept', by),
  );
export const isDecided = (knows: PaxosContext): boolean => decisionIn(knows) !== undefined;

/** A learner counts acceptors for each ballot. The same value in two ballots does not count twice. */
export const hearAccepted = (turn: Turn, { from, message }: Arrival<'Accepted'>): void => hearVote(turn, from, message);

export function hearVote(turn: Turn, from: ProcessId, { ballot, value }: Proposal): void {
  const { heard } = turn.context;
  const key = `${ballot} ${value}`;
  const by = heard[key]?.by ?? [];
  if (!by.includes(from)) know(turn, { heard: { ...heard, [key]: { ballot, value, by: [...by, from] } } });
}

export const hearChosen = (turn: Turn, { message }: Arrival<'Chosen'>): void => learn(turn, message.value);

/**
 * Lamport 2001, section 2.3: the acceptors tell only some learners, and those pass it on to the others. That saves
 * messages, but takes one more delay.
 */
export function passOn(turn: Turn): void {
  const { config } = turn.context;
  const chosen = decisionIn(turn.context);
  if (chosen === undefined) return;
  const { ballot, value } = chosen;
  because(turn, 'quorum-accepted', { ballot, value });
  learn(turn, value);
  for (const id of config.learners.slice(config.told)) send(turn, id, { type: 'Chosen', value });
}
