import type { Ring } from '../../../../engine/contract/ring';
import type { Face } from '../../../../engine/contract/story';
import { emptyVector } from '../../../../engine/kernel/vector';
import type { Running, World } from '../../../../engine/kernel/world';
import { ringOf } from '../../../shared/ring';
import { type CommitProcess, coordinatorOf, isParticipant } from '../../model/processes';
import type { AtomicCommit } from '../../model/state';
import { isTwoPhase } from '../../model/variants';
import type { CommitPast } from './course';
import { newerTransaction, shownState } from './newest';
import { say } from './parts';
import { place } from './place';
import { blockedIn } from './standing';
import { asksAfterTimeout, decidedByTimeout } from './timeouts';

/** The timers that end a wait. A participant that replaces the coordinator can have two, and the first matters. */
const waits = ['termination', 'votes', 'acks', 'decision', 'question'] as const;

export const ring = (process: CommitProcess): Ring | null =>
  waits.map((timer) => ringOf(process, timer, say(`ring.${timer}`))).find((each) => each !== null) ?? null;

export function face(
  process: Running<AtomicCommit>,
  world: World<AtomicCommit>,
  _: unknown,
  steps: CommitPast['steps'] = emptyVector(),
): Face {
  const { role, stance } = place(process, world);
  const state = shownState(process, world);
  const timer = ring(process)?.timer;
  const waiting = timer === undefined ? [] : [[say(`face.awaits.${timer}`)]];
  if (!isParticipant(process)) {
    const title = say('face.coordinator');
    if (state !== 'ended') return { title, lines: timer === 'votes' ? [...waiting, stance] : [stance] };
    return { title, look: coordinatorOf(process)?.decision === 'commit' ? 'committed' : 'aborted' };
  }
  const { config } = world.setup;
  if (role === 'locked') {
    const timedOut = isTwoPhase(config) ? [] : asksAfterTimeout(steps, process.id);
    const [, ...rest] = stance;
    if (!blockedIn(world).some(({ id }) => id === process.id))
      return { title: say('stance.locked'), lines: rest.length > 0 ? [...timedOut, rest] : [...timedOut, ...waiting] };
    return { title: say('stance.blocked'), look: 'blocked', lines: [[say('face.cannotDecide')], rest] };
  }
  if (state === 'committed' || state === 'aborted') {
    // After a transaction that it has missed, its last timeout belongs to an older one.
    const mayHaveTimedOut = config.variant === 'book' && newerTransaction(process, world) === null;
    return {
      title: say(`stance.${state}`),
      look: state,
      lines: mayHaveTimedOut ? decidedByTimeout(steps, process.id) : [],
    };
  }
  return { title: say('face.participant'), lines: stance.length > 0 ? [stance] : waiting };
}
