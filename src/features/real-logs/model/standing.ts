import type { Sentence } from '../../../engine/kernel/sentence';
import { type Account, known, type Reign, type Said, type Server } from './account';
import { dateAndTime } from './calendar';
import type { History, Sighted } from './history';
import { logLimits } from './limits';
import { shared } from './sentences';

const stampOf = (at: number): string => dateAndTime(at).slice(0, 19);

/** The last leader, unless a line shows its end. */
export const currentReign = ({ reigns }: Account): Reign | undefined =>
  reigns.at(-1)?.ending === null ? reigns.at(-1) : undefined;

export const leadsText = ({ from, proof }: Reign, name: string): Sentence =>
  shared(proof.inferredBy ? 'newest.probablyLeads' : 'newest.leads', { name, at: stampOf(from) });

/** Who leads as of which line, and what the newest line about each other server shows. */
export function standingOf(account: Account, { newest }: History): readonly Said[] {
  if (newest.size === 0) return [];
  const reign = currentReign(account);
  const { servers } = account;
  const leader = servers.find(({ id }) => id === reign?.id);
  const ofOther = ({ id, name }: Server): Said => {
    const seen = newest.get(id);
    const key = seen ? keyOf(seen, reign, leader) : 'none';
    const values = { name, at: stampOf(seen?.at ?? 0), other: seen?.state.other ?? 'nameless' };
    return { kind: key, says: shared(`newest.${key}`, values), because: null, proof: known(seen?.lines ?? []) };
  };
  return [
    ...(reign && leader
      ? [{ kind: 'leads', says: leadsText(reign, leader.name), because: null, proof: reign.proof }]
      : []),
    ...servers.filter((server) => server !== leader).map(ofOther),
  ].slice(0, logLimits.servers);
}

function keyOf({ state, kind }: Sighted, reign: Reign | undefined, leader: Server | undefined): string {
  const { role, era, other, isInferred } = state;
  if (kind === 'fatal') return kind;
  if (role === 'leads') return 'led';
  // Only its votes show it, and those can wait in a queue.
  if (isInferred && other !== null && (role === 'looking' || role === 'joining')) return `vote.${role}`;
  if (role !== 'follows') return role;
  // Only the leader's line shows it, and a sync can fail.
  if (isInferred) return 'joining';
  return reign !== undefined && era === reign.epoch && other === leader?.name ? role : 'followed';
}
