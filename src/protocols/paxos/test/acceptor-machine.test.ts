import { expect, it } from 'vitest';
import { createActor } from 'xstate';
import { bootInput } from '../../shared/test/boot-input';
import { paxosEntry } from '../entries';
import { acceptorMachine } from '../model/acceptor-machine';

it('an acceptor promises once its disk has the ballot, and then refuses a lower one', () => {
  const acceptor = createActor(acceptorMachine, { input: bootInput(paxosEntry, 'A1') }).start();
  const receive = (message) =>
    acceptor.send({ type: message.type, kind: 'message', from: 1, connection: null, message });
  const sent = () => acceptor.getSnapshot().context.effects.flatMap(({ message }) => message?.type ?? []);

  receive({ type: 'Prepare', ballot: 5 });
  expect(sent()).toEqual([]);

  acceptor.send({ type: 'synced', kind: 'synced', stable: acceptor.getSnapshot().context.data.stable });
  receive({ type: 'Accept', ballot: 3, value: 'x' });
  expect(sent()).toEqual(['Promise', 'Refused']);
});
