import type { ProcessId } from '../../../engine/kernel/ids';
import { mayAccept, textOf } from './ballots';
import { holds } from './rules';
import type { Arrival, PaxosContext, PaxosMessage, Proposal } from './state';
import { because, reach, send, sendOnceSaved, type Turn, write } from './turn';
import * as written from './written';

/**
 * Phase 1b. The acceptor reports its vote and promises to accept nothing older. So the report stays complete: no older
 * vote can follow that the proposer does not know (Lamport 2001, P1a).
 */
export function answerPrepare(turn: Turn, { from, message }: Arrival<'Prepare'>): void {
  const { stable, rulesOff } = turn.context;
  const { promised, accepted } = stable;
  const { ballot } = message;
  const isNewer = written.promise(ballot > promised, stable, ballot);
  // No two proposers use the same ballot, so this message has come twice. A refusal would make its proposer give up.
  if (!isNewer && ballot === promised) return;
  if (!isNewer) return refuse(turn, { from, message });
  because(turn, 'promises', { from, ballot, promised, accepted: accepted === null ? null : textOf(accepted) });
  const reported = holds(rulesOff, 'reports-accepted') ? accepted : null;
  const answer: PaxosMessage = { type: 'Promise', ballot, accepted: reported };
  if (!holds(rulesOff, 'promise-on-disk')) send(turn, from, answer);
  write(turn, { promised: ballot });
  reach(turn, 'promised', { ballot });
  // If a crash could erase the promise, the acceptor could still accept an older proposal. Then two values could be chosen.
  if (holds(rulesOff, 'promise-on-disk')) sendOnceSaved(turn, from, answer);
}

/**
 * Phase 2b. An equal ballot is the one that the acceptor has promised. An acceptor that has missed phase 1 accepts too.
 */
export function answerAccept(turn: Turn, { from, message }: Arrival<'Accept'>): void {
  const { stable, config, rulesOff } = turn.context;
  const { ballot, value } = message;
  const answer = written.acceptance(
    { accept: mayAccept(ballot, stable, rulesOff), promised: promiseWith(turn.context, ballot) },
    stable,
    message,
  );
  if (!answer.accept) {
    if (answer.promised !== stable.promised) write(turn, { promised: answer.promised });
    return refuse(turn, { from, message });
  }
  because(turn, 'accepts', { from, ballot, value, promised: stable.promised });
  accept(turn, { ballot, value }, [from, ...config.learners.slice(0, config.told)], answer.promised);
}

/** To accept is also to promise. Otherwise a late older proposal could replace the newer one (Lamport 2006, section 2.2.1, phase 2b). */
const promiseWith = ({ stable, rulesOff }: PaxosContext, ballot: number): number =>
  holds(rulesOff, 'accepting-promises') ? Math.max(stable.promised, ballot) : stable.promised;

/** A process with all roles sends messages to itself too. */
export const isServer = ({ self, config }: PaxosContext): boolean => config.proposers.includes(self);

/** Accepts a proposal, and says so once it is on disk. */
export function accept(
  turn: Turn,
  proposal: Proposal,
  listeners: readonly ProcessId[],
  promised = promiseWith(turn.context, proposal.ballot),
): void {
  const { self, stable } = turn.context;
  const earlier = stable.accepted === null ? [] : [...stable.earlier, stable.accepted];
  write(turn, { promised, accepted: proposal, earlier });
  for (const id of new Set(listeners))
    if (id !== self || isServer(turn.context)) sendOnceSaved(turn, id, { type: 'Accepted', ...proposal });
}

/**
 * Safety does not need this answer. But without it, the proposer would only notice its timeout, and could choose a
 * ballot that is too old again.
 */
function refuse(turn: Turn, { from, message }: Pick<Arrival<'Prepare' | 'Accept'>, 'from' | 'message'>): void {
  const { promised } = turn.context.stable;
  because(turn, 'refuses', { from, ballot: message.ballot, promised });
  send(turn, from, { type: 'Refused', ballot: message.ballot, promised });
}
