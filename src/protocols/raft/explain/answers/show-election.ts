import { duration, type ProcessId } from '../../../../engine/kernel/ids';
import type { Trace } from '../../../../engine/kernel/trace';
import { processOf } from '../../../../engine/kernel/world';
import { awaitsAnswer, type Disturbs, hasReached, restarted, steer, unhindered, withActs } from '../../../shared/steer';
import type { RaftMessage } from '../../model/messages';
import type { Raft } from '../../model/state';
import { stateOf } from '../cluster';

const questions: readonly RaftMessage['type'][] = ['RequestVote', 'PreVote'];
const votes: readonly RaftMessage['type'][] = ['Vote', 'PreVoteReply'];

/** Lets only this server campaign, until it leads. All other messages get lost, so that no log changes before that. */
export function showElection(
  past: Trace<Raft>,
  id: ProcessId,
  restarts: readonly ProcessId[] = [],
): Trace<Raft> | null {
  const disturbs: Disturbs<Raft> = ({ process, event }, world) => {
    if (event.kind === 'timer')
      return event.timer === 'electionTimeout' && (process !== id || awaitsAnswer(world, id, [...questions, ...votes]));
    if (event.kind !== 'message') return false;
    return process === id
      ? !votes.includes(event.message.type)
      : event.from !== id || !questions.includes(event.message.type);
  };
  const free = withActs(unhindered(past), ...restarts.map((process) => ({ type: 'start', process }) as const));
  // A leader has no election timer.
  const ready = stateOf(processOf(free.head.world, id)) === 'leader' ? restarted(free, id, disturbs) : free;
  const due = withActs(ready, { type: 'timer', process: id, timer: 'electionTimeout', after: duration(0) });
  const hasWon = hasReached(due, id, 'leaderElected');
  const shown = steer(due, disturbs, hasWon);
  return hasWon(shown) ? shown : null;
}
