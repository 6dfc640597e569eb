import { expect, it } from 'vitest';
import { last } from '../../../engine/kernel/vector';
import { perform } from '../../../engine/scenario/play';
import { scriptOf } from '../../shared/test/script';
import { paxosCommitEntry } from '../entries';

it.each([
  ['a transfer that costs more than the payer has', 'P1 transfer 60', 'FUNDS'],
  ['a transfer from any participant but the first', 'P2 transfer 10', 'NOTPAYER'],
  ['a request to the coordinator', 'C read', 'NOTAPARTICIPANT'],
  ['a second transfer', 'P1 transfer 10\nrun settled\nP2 transfer 10', 'TOOLATE'],
  [
    'a No from a participant that has aborted without a vote',
    'P1 transfer 10\nrun until C sends Prepare\ndrop Prepare C -> P3\nrun settled\nP3 refuse',
    'TOOLATE',
  ],
])('rejects %s', (_, commands, error) => {
  const text = `---\nprotocol: paxos-commit\n---\nrun settled\n${commands}\nrun settled\n`;
  const { trace } = perform(scriptOf(text, [paxosCommitEntry]));
  expect(last(trace.head.world.requests)?.outcome).toMatchObject({ type: 'answered', result: { error } });
});
