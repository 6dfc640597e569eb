import type { Position, Reign } from '../model/account';
import { distinct } from '../model/log';
import type { Lines, Seen } from './lines';
import type { Leadership } from './reigns';

/** Why the winner has won. */
export interface Election {
  readonly at: number;
  readonly winner: Seen<'vote'>;
  /** The vote of the other voter with the largest id, for itself. */
  readonly rival: Seen<'vote'>;
  readonly decides: NonNullable<Reign['wonBy']>;
  readonly wonBy: NonNullable<Reign['wonBy']>;
}

export const comparePositions = (a: Position, b: Position): number => a[0] - b[0] || a[1] - b[1];

/** As in FastLeaderElection.totalOrderPredicate. Null if `a` does not win. */
function deciding(a: Seen<'vote'>, b: Seen<'vote'>): Reign['wonBy'] {
  const rows = [
    ['epoch', a.epoch - b.epoch],
    ['zxid', comparePositions(a.zxid, b.zxid)],
    ['id', Number(a.leader) - Number(b.leader)],
  ] as const;
  const [row, lead = 0] = rows.find(([, difference]) => difference !== 0) ?? [];
  return row !== undefined && lead > 0 ? row : null;
}

/** Null if votes are missing. A server with a better vote came too late, and was not part of the election. */
export function electionOf(
  { id, epoch, from, sessions }: Leadership,
  log: Lines,
  observers: readonly string[],
): Election | null {
  const early = sessions.filter(({ events: { elected } }) => elected !== undefined && elected.at <= from);
  const decided = (early.find(({ by }) => by === id) ?? early[0])?.events.elected?.at ?? from;
  const begun = Math.min(...early.map(({ first }) => first.at));
  // An observer gets the votes of the previous election as answers.
  const votes = log
    .all('vote', begun, decided)
    .filter((vote) => vote.state === 'LOOKING' && vote.epoch < epoch && !observers.includes(vote.by));
  const winner = votes.findLast(({ leader }) => leader === id);
  if (winner === undefined) return null;
  const ownVote = (voter: string): Seen<'vote'> | undefined => votes.findLast(({ leader }) => leader === voter);
  const isBeaten = (voter: string): boolean => {
    const own = ownVote(voter);
    return own ? deciding(winner, own) !== null : votes.some(({ sender, leader }) => sender === voter && leader === id);
  };
  const others = distinct(votes.map(({ sender }) => sender)).filter((voter) => voter !== id && isBeaten(voter));
  const [largest] = others.sort((a, b) => Number(b) - Number(a));
  const rival = largest === undefined ? undefined : ownVote(largest);
  const decides = rival ? deciding(winner, rival) : null;
  if (rival === undefined || decides === null) return null;
  return { at: decided, winner, rival, decides, wonBy: Number(id) > Number(largest) ? 'id' : decides };
}
