import { expect, it } from 'vitest';
import { bootInput } from '../../shared/test/boot-input';
import { paxosEntry } from '../entries';
import { paxos } from '../model/protocol';

// Saved runs depend on the step in which that happens.
it("a server's proposer notices what its learner has learned only after a change of its own", () => {
  let [state] = paxos.boot(bootInput(paxosEntry, 'S1', { servers: 5 }));
  const handle = (event) => {
    [state] = paxos.step(state, event);
    return state.places.proposer;
  };
  const receive = (from, message) => handle({ kind: 'message', from, connection: null, message });
  handle({ kind: 'request', id: 0, request: { type: 'propose', value: 'x' }, at: 0 });
  const promise = { type: 'Promise', ballot: state.context.proposer.ballot, accepted: null };
  receive(2, promise);

  expect(receive(3, { type: 'Chosen', value: 'y' })).toBe('preparing');
  expect(handle({ kind: 'synced', stable: state.context.stable })).toBe('preparing');
  expect(receive(2, promise)).toBe('preparing');
  expect(receive(4, promise)).toBe('done');
});
