import { processId } from '../../../../engine/kernel/ids';
import { alone } from '../../../shared/test/alone';
import { outside, type Row } from '../../../shared/test/report';
import { row } from '../../../shared/test/vectors';
import { multiPaxos } from '../../model/multi/protocol';
import { noSlots, type Slots, withVote } from '../../model/multi/slots';
import type { MultiConfig } from '../../model/multi/state';

const servers = [1, 2, 3].map(processId);
const config: MultiConfig = {
  ...{ servers, proposers: servers, acceptors: servers },
  ...{ quorums: { type: 'majority' }, prepares: 'once', heartbeat: 50, patience: [150, 300] },
};

/** Server 1 of three. It has promised ballot 3, so its own ballot will be 4. */
function serverWith(slots: Slots = noSlots) {
  const protocol = { ...multiPaxos, emptyStable: () => ({ used: 0, promised: 3, slots }) };
  const server = alone(protocol, { self: processId(1), kind: 'server', config });
  const toSecond = () => {
    server.save();
    return server.sent().flatMap(([to, message]) => (to === 2 && message.type !== 'Heartbeat' ? [message] : []));
  };
  const accepted = (slot: number): void => server.hear(2, { type: 'Accepted', ballot: 4, slot, open: 1 });
  return { ...server, toSecond, accepted };
}

/** What one server does with its slots. */
export const multiRows = (): readonly Row[] => [
  ...[roundTrips(), gaps(), onePromise(), inOrder()],
  outside(
    'V-MP-09',
    'a window of slots in flight',
    'the window exists for changes of the members, which only Raft has here',
  ),
  outside('V-MP-10', 'a change of the members', 'only Raft changes its members here'),
  outside('V-MP-12', 'the number of states of a model', 'a model with disks, timers and crashes has other states'),
];

function roundTrips(): Row {
  const server = serverWith();
  server.ring('silence');
  server.hear(2, { type: 'Promise', ballot: 4, open: 1, votes: [] });
  const trips = [1, 2, 3, 4, 5].map((slot) => {
    server.ask({ type: 'propose', value: 'x' });
    const { length } = server.toSecond();
    server.accepted(slot);
    return server.answers().length === 1 ? length : null;
  });
  return row('V-MP-01', 'round trips for five commands', [2, 1, 1, 1, 1], trips);
}

function gaps(): Row {
  const known = [...Array.from({ length: 134 }, (_, i) => i + 1), 138, 139];
  const chosen = { ballot: 3, value: 'known', chosen: true };
  const server = serverWith(known.reduce((slots, slot) => withVote(slots, slot, chosen), noSlots));
  server.ring('silence');
  const votes = ['a', null, null, null, null, 'b'].map((value) => value && { ballot: 3, value, chosen: false });
  server.hear(2, { type: 'Promise', ballot: 4, open: 135, votes: votes.map((vote) => vote || null) });
  server.ask({ type: 'propose', value: 'c' });
  const ours = server
    .toSecond()
    .flatMap((each) => (each.type === 'Accept' && each.value !== 'known' ? [`${each.slot} ${each.value}`] : []));
  return row('V-MP-04', 'a new leader fills gaps', ['135 a', '136 -', '137 -', '140 b', '141 c'], ours);
}

function onePromise(): Row {
  const server = serverWith();
  server.hear(3, { type: 'Prepare', ballot: 6, open: 1 });
  server.hear(2, { type: 'Accept', ballot: 5, slot: 9, value: 'x', open: 1 });
  return row(
    'V-MP-06',
    'one promise is for all slots',
    [{ type: 'Refused', ballot: 5, promised: 6 }],
    server.toSecond(),
  );
}

function inOrder(): Row {
  const server = serverWith();
  server.ring('silence');
  server.hear(2, { type: 'Promise', ballot: 4, open: 1, votes: [] });
  for (let i = 0; i < 6; i++) server.ask({ type: 'propose', value: 'x' });
  server.save();
  for (const slot of [1, 2, 3, 4, 6]) server.accepted(slot);
  const answered = server.answers().map(({ value }) => Number(value));
  return row('V-MP-11', 'a slot waits for those before it', [1, 2, 3, 4], answered);
}
