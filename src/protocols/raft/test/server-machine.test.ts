import { expect, it } from 'vitest';
import { createActor } from 'xstate';
import { bootInput } from '../../shared/test/boot-input';
import { raftEntry } from '../entries';
import { serverMachine } from '../model/server-machine';

it('a follower campaigns after its election timeout, and leads with two of three votes', () => {
  const server = createActor(serverMachine, { input: bootInput(raftEntry, 'S1', { servers: 3 }) }).start();

  server.send({ type: 'electionTimeout', kind: 'timer', timer: 'electionTimeout' });
  // Its own vote counts once it is on disk.
  server.send({ type: 'synced', kind: 'synced', stable: server.getSnapshot().context.data.stable });
  expect(server.getSnapshot().value).toBe('candidate');

  const message = { type: 'Vote', term: 1, granted: true };
  server.send({ type: 'Vote', kind: 'message', from: 2, connection: null, message });
  expect(server.getSnapshot().value).toBe('leader');
});
