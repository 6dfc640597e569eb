import { expect, it } from 'vitest';
import { createActor } from 'xstate';
import { bootInput } from '../../shared/test/boot-input';
import { entries } from '../entries';
import { sagaService } from '../model/machines/saga-service';

it('a service of a saga applies a repeated call once, and compensates it', () => {
  const saga = entries.find(({ protocol }) => protocol.id === 'saga');
  const stock = createActor(sagaService, { input: bootInput(saga, 'S') }).start();
  const receive = (type) =>
    stock.send({ type, kind: 'message', from: 1, connection: null, message: { type, order: 1, amount: 4 } });
  const items = () => stock.getSnapshot().context.data.database.free;
  const before = items();

  receive('Do');
  receive('Do');
  expect([stock.getSnapshot().value, items()]).toEqual(['applied', before - 4]);

  receive('Undo');
  expect([stock.getSnapshot().value, items()]).toEqual(['cancelled', before]);
});
