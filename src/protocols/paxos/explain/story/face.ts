import type { Ring } from '../../../../engine/contract/ring';
import type { Face } from '../../../../engine/contract/story';
import type { World } from '../../../../engine/kernel/world';
import { ringOf } from '../../../shared/ring';
import type { Paxos } from '../../model/state';
import { type Member, phaseOf } from '../group';
import { say } from './parts';
import { place } from './place';

/** One timer ends both the wait for answers and the random pause before the next ballot. */
export const ring = (member: Member, { setup }: World<Paxos>): Ring | null =>
  phaseOf(member, 'proposer') === 'waiting'
    ? ringOf(member, 'retry', say('ring.pause'), 2 * setup.config.timeout)
    : ringOf(member, 'retry', say('ring.answers'));

export function face(member: Member, world: World<Paxos>): Face {
  const { called, stance } = place(member, world);
  const title = called ?? say('face.title', { kind: member.kind });
  return phaseOf(member, 'proposer') === 'waiting' ? { title, lines: [[say('face.pauses')], stance] } : { title };
}
