import { setup } from 'xstate';
import type { BootInput } from '../../../../engine/kernel/protocol';
import { initialContext, type MachineTypes } from '../../../shared/machine/context';
import { asActions, asGuards } from '../../../shared/machine/implementations';
import { knownAtStart, newTurn } from '../../../shared/turn';
import * as server from './server';
import type { MultiContext, MultiPaxos } from './state';

const firstContext = (input: BootInput<MultiPaxos>): MultiContext => ({
  ...knownAtStart(input),
  leader: null,
  seen: 0,
  lead: null,
  waiting: [],
  early: [],
});

const source = { source: 'Lamport 2001, section 3' };
/** The refusal names the newer ballot, so an old leader that was cut off steps down. */
const olderRefused = { guard: 'isOlder', actions: 'refuse' } as const;
/** The server with the newest ballot leads. All others follow. */
const fromLeader = <Action extends string>(action: Action) =>
  [olderRefused, { guard: 'isNewer', target: '#following', actions: ['follow', action] }, { actions: action }] as const;
const refused = [{ guard: 'isCurrent', target: 'following', actions: ['noteRefusal', 'follow'] }] as const;
const early = { guard: 'triesToLead', actions: 'keepRequest' } as const;

/** A server of Multi-Paxos is proposer, acceptor and learner at once. */
export const serverMachine = setup({
  types: {} as MachineTypes<MultiPaxos, MultiContext>,
  guards: asGuards({
    isNewer: server.isNewer,
    isOlder: server.isOlder,
    isCurrent: server.isCurrent,
    hasPromises: server.hasPromises,
    triesToLead: server.triesToLead,
    preparesAlways: server.preparesAlways,
    isNextDue: server.isNextDue,
  }),
  actions: asActions(newTurn<MultiPaxos, MultiContext>, {
    waitForLeader: server.waitForLeader,
    follow: server.follow,
    answerPrepare: server.answerPrepare,
    answerAccept: server.answerAccept,
    answerHeartbeat: server.answerHeartbeat,
    takeChosen: server.takeChosen,
    refuse: server.refuse,
    noteRefusal: server.noteRefusal,
    sendAway: server.sendAway,
    prepare: server.prepare,
    notePromise: server.notePromise,
    lead: server.lead,
    takeRequest: server.takeRequest,
    nextHeartbeat: server.nextHeartbeat,
    noteAccepted: server.noteAccepted,
    countOwn: server.countOwn,
    update: server.update,
    noteSaved: server.noteSaved,
    keepRequest: server.keepRequest,
  }),
}).createMachine({
  id: 'server',
  context: ({ input }) => initialContext(firstContext(input)),
  initial: 'following',
  entry: 'waitForLeader',
  on: {
    // This applies to a leader too: once it has promised a newer ballot, it must not vote in its own.
    Prepare: [{ guard: 'isNewer', target: '#following', actions: ['follow', 'answerPrepare'] }, olderRefused],
    Accept: fromLeader('answerAccept'),
    Heartbeat: fromLeader('answerHeartbeat'),
    Chosen: fromLeader('takeChosen'),
    request: { actions: 'sendAway' },
    synced: { actions: 'noteSaved' },
  },
  states: {
    following: {
      id: 'following',
      meta: source,
      on: { silence: { target: 'preparing' }, request: { ...early, target: 'preparing' } },
    },
    // Phase 1, once for all slots.
    preparing: {
      meta: source,
      entry: 'prepare',
      always: { guard: 'hasPromises', target: 'leading' },
      on: {
        Promise: { guard: 'isCurrent', actions: 'notePromise' },
        Refused: refused,
        request: early,
        // Messages are lost, or a majority is down. As in Paxos, the server tries again with a new ballot.
        silence: { target: 'preparing', reenter: true },
      },
    },
    // Phase 2, for one command after another. The promises stay valid until a server prepares a newer ballot.
    leading: {
      meta: source,
      entry: 'lead',
      always: { guard: 'isNextDue', target: 'preparing' },
      on: {
        heartbeat: { actions: 'nextHeartbeat' },
        Accepted: { guard: 'isCurrent', actions: 'noteAccepted' },
        HeartbeatReply: { guard: 'isCurrent', actions: 'update' },
        Refused: refused,
        request: [{ guard: 'preparesAlways', actions: 'keepRequest' }, { actions: 'takeRequest' }],
        // `countOwn` reads `durable`, which `noteSaved` updates.
        synced: { actions: ['noteSaved', 'countOwn'] },
      },
    },
  },
});
