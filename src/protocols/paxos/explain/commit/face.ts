import type { Ring } from '../../../../engine/contract/ring';
import type { Face } from '../../../../engine/contract/story';
import type { World } from '../../../../engine/kernel/world';
import { ringOf } from '../../../shared/ring';
import type { PaxosCommit } from '../../model/commit/state';
import { say } from '../story/parts';
import { type Member, placeOf } from './group';

export function ring(member: Member, { setup }: World<PaxosCommit>): Ring | null {
  const { timeout } = setup.config;
  if (member.kind === 'participant') return ringOf(member, 'patience', say('ring.outcome'), 3 * timeout);
  return placeOf(member, 'leader') === 'waiting'
    ? ringOf(member, 'retry', say('ring.pause'), 2 * timeout)
    : ringOf(member, 'retry', say('ring.answers'), timeout);
}

export function face(member: Member): Face {
  const state = placeOf(member, 'participant');
  if (state === 'committed' || state === 'aborted') return { title: say(`stance.${state}`), look: state, lines: [] };
  if (state === 'prepared')
    return { title: say('stance.locked'), lines: [[say('face.awaitsOutcome')], [say('stance.waits')]] };
  return { title: say('face.title', { kind: member.kind }) };
}
