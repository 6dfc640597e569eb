import type { Awaited, Timeouts } from '../../../../engine/contract/timeouts';
import type { Running } from '../../../../engine/kernel/world';
import { ofTypes } from '../../../shared/faults/timeouts';
import { type CommitProcess, coordinatorOf, participantOf, placeOf } from '../../model/processes';
import type { AtomicCommit } from '../../model/state';

export const timeouts: Timeouts<AtomicCommit> = {
  isTimeout: (timer) => ['votes', 'acks', 'question', 'decision'].includes(timer),
  awaitedBy,
  roundKinds: [],
};

const isQuestion = ofTypes('QUERY-TO-COMMIT', 'CanCommit');

/** In these states, the next message of a coordinator waits for its record. It also writes records that nothing waits for. */
const logging: readonly (string | null)[] = ['collecting', 'precommitting', 'committing', 'aborting'];
const isHeldBy = (peer: CommitProcess): boolean => logging.includes(placeOf(peer));

function awaitedBy(self: Running<AtomicCommit>, timer: string): Awaited<AtomicCommit> | null {
  const coordinator = coordinatorOf(self);
  // After the decision, this timer only repeats it.
  if (coordinator !== null && timer === 'acks' && coordinator.decision === null) {
    const from = coordinator.told.filter((id) => !coordinator.acks.includes(id));
    const [asks, awaits] = [ofTypes('PreCommit'), ofTypes('ACK')];
    return { what: 'answer', setting: 'ackTimeout', from, need: from.length, asks, awaits, needsDisk: true };
  }
  if (coordinator !== null && timer === 'votes') {
    const { config, votes, tx } = coordinator;
    const from = config.participants.filter((id) => votes[id] === undefined);
    return {
      what: 'votes',
      setting: 'voteTimeout',
      from,
      need: from.length,
      asks: isQuestion,
      awaits: (message) => message.type === 'VOTE' && message.tx === tx,
      needsDisk: true,
    };
  }
  const participant = participantOf(self);
  // Later waits belong to the termination protocol, which turns to several processes.
  if (participant === null || participant.attempts > 0 || participant.termination) return null;
  const ofCoordinator = { from: [participant.config.coordinator], need: 1, needsDisk: true, isHeldBy };
  if (timer === 'question') return { ...ofCoordinator, what: 'request', setting: 'requestTimeout', awaits: isQuestion };
  const isDecision = ofTypes('COMMIT', 'ROLLBACK', 'PreCommit', 'doCommit', 'Abort');
  return {
    ...ofCoordinator,
    what: 'decision',
    setting: 'decisionTimeout',
    asks: ofTypes('VOTE', 'ACK'),
    awaits: (message) => isDecision(message) && message.tx === participant.tx,
  };
}
