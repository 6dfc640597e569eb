import { describe, expect, it } from 'vitest';
import { processId } from '../../../engine/kernel/ids';
import { alone } from '../../shared/test/alone';
import { transactionId } from '../model/messages';
import type { Variant } from '../model/state';
import { protocolOf } from './properties/chaos';
import { setupOf } from './properties/setups';

// These mistakes need a rare order of events, so random runs do not find them.

const [first, second] = [transactionId(1), transactionId(2)];

/** A participant, and what it sends since the last look. */
function participantOf(variant: Variant, self = 1) {
  const { config } = setupOf(variant);
  const participant = alone(protocolOf(variant), { self: processId(self), kind: 'participant', config });
  const says = (): readonly string[] => {
    while (participant.state().context.outbox.length > 0) participant.ring('send');
    return participant.sent().map(([, message]) => (message.type === 'VOTE' ? message.vote : message.type));
  };
  return { ...participant, says };
}

describe.each(['presumed-nothing', 'presumed-commit'] as const)('%s', (variant) => {
  it.each([
    ['its first', []],
    ['a later', [{ type: 'ROLLBACK', tx: first }]],
  ] as const)('acknowledges one ROLLBACK of %s unknown transaction, once the abort is on disk', (_, earlier) => {
    const { hear, ring, save, says, sent } = participantOf(variant);
    for (const message of earlier) {
      hear(0, message);
      save();
      says();
    }
    hear(0, { type: 'ROLLBACK', tx: second });
    ring('send');
    expect(sent()).toEqual([]);
    save();
    expect(says()).toEqual(['ACKNOWLEDGMENT']);
  });

  it('acknowledges a ROLLBACK that arrives while it writes the abort for another participant', () => {
    const { hear, save, says } = participantOf(variant);
    hear(2, { type: 'DECISION-REQUEST', tx: first });
    hear(0, { type: 'ROLLBACK', tx: first });
    save();
    expect(says()).toEqual(['ROLLBACK', 'ACKNOWLEDGMENT']);
  });
});

it.each([
  ['has never heard of the transaction', []],
  ['is about to vote', [{ type: 'QUERY-TO-COMMIT', tx: first, change: 1 }]],
] as const)('a participant that %s aborts for another one, but says so only once it is on disk', (_, heard) => {
  const { hear, ring, save, says, sent } = participantOf('presumed-abort');
  for (const message of heard) hear(0, message);
  hear(2, { type: 'DECISION-REQUEST', tx: first });
  ring('send');
  expect(sent()).toEqual([]);
  save();
  expect(says()).toEqual(['ROLLBACK']);
  // The question of the coordinator can come late.
  hear(0, { type: 'QUERY-TO-COMMIT', tx: first, change: 1 });
  expect(says()).not.toContain('YES');
});

it('a participant that refused a transaction while it was busy never votes Yes later', () => {
  const { hear, save, says } = participantOf('presumed-nothing');
  hear(0, { type: 'QUERY-TO-COMMIT', tx: first, change: 1 });
  save();
  hear(0, { type: 'QUERY-TO-COMMIT', tx: second, change: 1 });
  hear(0, { type: 'COMMIT', tx: first });
  save();
  hear(0, { type: 'QUERY-TO-COMMIT', tx: second, change: 1 });
  save();
  expect(says()).toEqual(['YES', 'NO', 'ACKNOWLEDGMENT', 'NO']);
});

it('a participant obeys only the newest backup of its coordinator', () => {
  const { hear, save, says } = participantOf('skeen', 3);
  hear(0, { type: 'CanCommit', tx: first, change: 1 });
  save();
  for (const backup of [1, 2, 1]) hear(backup, { type: 'STATE-REQUEST', tx: first });
  expect(says()).toEqual(['YES', 'STATE', 'STATE']);
});
