import type { ProcessId } from '../../../../engine/kernel/ids';
import { holds } from './rules';
import type { Arrival, CommitMessage } from './state';
import { because, reach, send, sendOnceSaved, type Turn, write } from './turn';
import { decisionFrom } from './votes';

/**
 * Phase 2b of ballot 0: the vote of a participant, in its own instance. No older ballot exists that could have a vote,
 * so phase 1 is not needed.
 */
export function takeVote(turn: Turn, { from, message }: Arrival<'Vote'>): void {
  const { stable, config, rulesOff } = turn.context;
  const { promised } = stable;
  if (promised > 0 && holds(rulesOff, 'keeps-promise')) return because(turn, 'refuses', { from, ballot: 0, promised });
  const { value } = message;
  because(turn, 'accepts', { from, ballot: 0, value });
  const votes = stable.votes.with(config.participants.indexOf(from), { ballot: 0, value });
  write(turn, { votes });
  // One message for all instances. After an abort, nobody needs the other votes.
  if (value === 'prepared' && votes.includes(null)) return;
  const [coordinator] = config.leaders;
  const listeners = config.direct ? config.participants : coordinator === undefined ? [] : [coordinator];
  for (const id of listeners) answer(turn, id, { type: 'Accepted', ballot: 0, votes });
}

/**
 * Phase1b in the specification, for all instances at once. From now on, a late vote in ballot 0 is refused. Otherwise
 * it could contradict what the new leader proposes.
 */
export function answerBallot(turn: Turn, { from, message }: Arrival<'NewBallot'>): void {
  const { stable, rulesOff } = turn.context;
  const { ballot } = message;
  if (ballot <= stable.promised) return refuse(turn, from, ballot);
  because(turn, 'promises', { from, ballot });
  write(turn, { promised: ballot });
  reach(turn, 'promised', { ballot });
  const votes = holds(rulesOff, 'reports-accepted') ? stable.votes : stable.votes.map(() => null);
  answer(turn, from, { type: 'Promise', ballot, votes });
}

/** Phase2b in the specification, for all instances at once. */
export function answerAccept(turn: Turn, { from, message }: Arrival<'Accept'>): void {
  const { stable, rulesOff } = turn.context;
  const { ballot, values } = message;
  if (ballot < stable.promised && holds(rulesOff, 'keeps-promise')) return refuse(turn, from, ballot);
  because(turn, 'accepts', { from, ballot, value: decisionFrom(values) });
  const votes = values.map((value) => ({ ballot, value }));
  // The message can come twice.
  const earlier = stable.votes[0]?.ballot === ballot ? stable.earlier : [...stable.earlier, stable.votes];
  // To accept is also to promise.
  write(turn, { promised: Math.max(stable.promised, ballot), votes, earlier });
  answer(turn, from, { type: 'Accepted', ballot, votes });
}

/** An answer says what the acceptor will remember, so it leaves once that is on disk. */
const answer = (turn: Turn, to: ProcessId, message: CommitMessage): void =>
  (holds(turn.context.rulesOff, 'accepted-on-disk') ? sendOnceSaved : send)(turn, to, message);

function refuse(turn: Turn, from: ProcessId, ballot: number): void {
  const { promised } = turn.context.stable;
  because(turn, 'refuses', { from, ballot, promised });
  send(turn, from, { type: 'Refused', ballot, promised });
}
