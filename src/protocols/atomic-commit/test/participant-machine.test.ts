import { expect, it } from 'vitest';
import { createActor } from 'xstate';
import { bootInput } from '../../shared/test/boot-input';
import { threePhaseEntry, twoPhaseEntry } from '../entries';
import { bookParticipant } from '../model/machines/book-participant';
import { twoPhaseParticipant } from '../model/machines/two-phase-participant';

/** The state of a participant that has prepared after these messages, and then waits too long for the decision. */
function afterTimeout(machine, entry, types) {
  const participant = createActor(machine, { input: bootInput(entry, 'P1') }).start();
  for (const type of types)
    participant.send({ type, kind: 'message', from: 1, connection: null, message: { type, tx: 1, change: 5 } });
  participant.send({ type: 'synced', kind: 'synced', stable: participant.getSnapshot().context.data.stable });
  expect(participant.getSnapshot().value).toBe('prepared');

  participant.send({ type: 'decision', kind: 'timer', timer: 'decision' });
  return participant.getSnapshot().value;
}

it('a participant of 2PC stays blocked after a timeout', () =>
  expect(afterTimeout(twoPhaseParticipant, twoPhaseEntry, ['QUERY-TO-COMMIT'])).toBe('prepared'));

it('a participant of timeout-only 3PC commits after a timeout, if it has PreCommit', () =>
  expect(afterTimeout(bookParticipant, threePhaseEntry, ['CanCommit', 'PreCommit'])).toBe('committing'));
