import type { Ring } from '../../../../engine/kernel/ring';
import type { Face } from '../../../../engine/kernel/story';
import type { Running, World } from '../../../../engine/kernel/world';
import { ringOf } from '../../../shared/ring';
import { type CommitProcess, coordinatorOf, isParticipant } from '../../model/processes';
import type { AtomicCommit } from '../../model/state';
import { shownState } from './newest';
import { say } from './parts';
import { place } from './place';
import { blockedIn } from './standing';

/** The timers that end a wait. A participant that replaces the coordinator can have two, and the first matters. */
const waits = ['termination', 'votes', 'acks', 'decision', 'question'] as const;

export const ring = (process: CommitProcess): Ring | null =>
  waits.map((timer) => ringOf(process, timer, say(`ring.${timer}`))).find((each) => each !== null) ?? null;

export function face(process: Running<AtomicCommit>, world: World<AtomicCommit>): Face {
  const { role, stance } = place(process, world);
  const state = shownState(process, world);
  const timer = ring(process)?.timer;
  const waiting = timer === undefined ? [] : [[say(`face.awaits.${timer}`)]];
  if (!isParticipant(process)) {
    const title = say('face.coordinator');
    if (state !== 'ended') return { title, lines: timer === 'votes' ? [...waiting, stance] : [stance] };
    return { title, look: coordinatorOf(process)?.decision === 'commit' ? 'committed' : 'aborted' };
  }
  if (role === 'locked') {
    const [, ...rest] = stance;
    if (!blockedIn(world).some(({ id }) => id === process.id))
      return { title: say('stance.locked'), lines: rest.length > 0 ? [rest] : waiting };
    return { title: say('stance.blocked'), look: 'blocked', lines: [[say('face.cannotDecide')], rest] };
  }
  if (state === 'committed' || state === 'aborted') return { title: say(`stance.${state}`), look: state, lines: [] };
  return { title: say('face.participant'), lines: stance.length > 0 ? [stance] : waiting };
}
