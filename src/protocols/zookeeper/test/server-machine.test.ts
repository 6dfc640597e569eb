import { expect, it } from 'vitest';
import { createActor } from 'xstate';
import { bootInput } from '../../shared/test/boot-input';
import { zookeeperEntry } from '../entries';
import { serverMachine } from '../model/server-machine';

/** Starts S3 of three servers, and lets S2 vote for it. The test plays the network and the clock. */
function withVoteOfS2(machine) {
  const server = createActor(machine, { input: bootInput(zookeeperEntry, 'S3', { servers: 3 }) }).start();
  server.send({ type: 'connected', kind: 'connection', channel: 'election', peer: 2, connection: 1, dialled: true });
  // A machine sends nothing itself. It lists what it wants done, here its vote for itself.
  const { message } = server.getSnapshot().context.effects.find(({ type }) => type === 'send');
  server.send({ type: 'NOTIFICATION', kind: 'message', from: 2, connection: 1, message });
  return server;
}

it('a server with two of three votes waits for a better one, and then leads', () => {
  const server = withVoteOfS2(serverMachine);
  expect(server.getSnapshot().value).toEqual({ looking: 'finalizing' });

  server.send({ type: 'finalize', kind: 'timer', timer: 'finalize' });
  expect(server.getSnapshot().value).toEqual({ leading: 'discovery' });
});

it('`provide` replaces a rule of the election', () => {
  const server = withVoteOfS2(serverMachine.provide({ guards: { hasQuorumOfVotes: () => false } }));
  expect(server.getSnapshot().value).toEqual({ looking: 'gathering' });
});
