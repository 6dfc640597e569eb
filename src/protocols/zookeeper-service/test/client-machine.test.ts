import { expect, it } from 'vitest';
import { createActor } from 'xstate';
import { bootInput } from '../../shared/test/boot-input';
import { serviceEntry } from '../entries';
import { clientMachine } from '../model/client/client-machine';

it('a client whose server falls silent tries to reconnect, and does not give up its session', () => {
  const input = { ...bootInput(serviceEntry, 'C1', { servers: 3, clients: { C1: {} } }), now: 0 };
  const client = createActor(clientMachine, { input }).start();

  client.send({ type: 'reconnect', kind: 'timer', timer: 'reconnect', now: 500 });
  const peer = client.getSnapshot().context.effects.find(({ type }) => type === 'dial').to;
  client.send({
    type: 'connected',
    kind: 'connection',
    channel: 'client',
    peer,
    connection: 1,
    dialled: true,
    now: 501,
  });
  const message = { type: 'SESSION', session: '0x1', timeout: 6000, readOnly: false };
  client.send({ type: 'SESSION', kind: 'message', from: peer, connection: 1, message, now: 502 });
  expect(client.getSnapshot().value).toEqual({ connected: 'readWrite' });

  client.send({ type: 'readTimeout', kind: 'timer', timer: 'readTimeout', now: 4502 });
  expect(client.getSnapshot().value).toEqual({ connecting: 'waiting' });
  expect(client.getSnapshot().context.data.session).toBe('0x1');
});
