import { setup } from 'xstate';
import { assert } from '../../../../engine/kernel/assert';
import { initialContext, type MachineTypes } from '../../../shared/machine/context';
import { asActions } from '../../../shared/machine/implementations';
import { newTurn } from '../../../shared/turn';
import type { Service } from '../state';
import type { Boot, Timed } from '../timed';
import { actions } from './actions';
import { newHandle } from './connection';
import type { ClientContext } from './state';

const again = { target: '#client.connecting.waiting', actions: 'giveUp' } as const;

/** The Java client. Compare the state diagram in ZooKeeper's Programmer's Guide. */
export const clientMachine = setup({
  types: {} as MachineTypes<Service, ClientContext, Timed, Boot>,
  guards: {
    isOwnServer: ({ context, event }) => event.kind === 'connection' && event.peer === context.data.server,
    isOwnConnection: ({ context, event }) => 'connection' in event && event.connection === context.data.connection,
    isExpired: ({ event }) => event.type === 'SESSION' && event.message.timeout <= 0,
    isReadOnly: ({ event }) => event.type === 'SESSION' && event.message.readOnly,
    isWritable: ({ event }) => event.type === 'ISRO' && event.message.answer === 'rw',
    wantsToConnect: ({ context }) => context.data.wish?.type === 'connect' || context.data.wish?.type === 'reconnect',
    isClosed: ({ context }) => context.data.wish?.type === 'closed',
    hasFailedAuth: ({ context }) => context.data.wish?.type === 'authFailed',
  },
  actions: asActions(newTurn<Service, ClientContext>, actions),
}).createMachine({
  id: 'client',
  context: ({ input }) => initialContext(first(input)),
  initial: 'connecting',
  on: {
    request: { actions: 'takeCommand' },
    callback: { actions: 'endCallback' },
    sleep: { actions: 'wake' },
    // An earlier attempt can succeed late.
    connected: { actions: 'hangUpStray' },
  },
  always: [
    { guard: 'wantsToConnect', target: '.connecting.waiting', actions: 'startOver' },
    { guard: 'isClosed', target: '.ended.closed' },
    { guard: 'hasFailedAuth', target: '.ended.authFailed' },
  ],
  states: {
    connecting: {
      meta: { source: 'ZooKeeper.States.CONNECTING; ClientCnxn.SendThread.run' },
      initial: 'waiting',
      states: {
        waiting: {
          meta: { source: 'StaticHostProvider.next; SendThread.startConnect' },
          entry: 'waitToConnect',
          on: { reconnect: { target: 'dialling', actions: 'dial' } },
        },
        dialling: {
          meta: { source: 'ClientCnxnSocketNIO.connect' },
          on: {
            connected: { guard: 'isOwnServer', target: 'handshake', actions: 'askForSession' },
            dialFailed: { guard: 'isOwnServer', ...again },
            connectTimeout: again,
          },
        },
        handshake: {
          meta: { source: 'SendThread.primeConnection, onConnected' },
          on: {
            SESSION: [
              { guard: 'isExpired', target: '#client.ended.expired' },
              { guard: 'isReadOnly', target: '#client.connected.readOnly', actions: 'begin' },
              { target: '#client.connected.readWrite', actions: 'begin' },
            ],
            disconnected: { guard: 'isOwnConnection', ...again },
            connectTimeout: again,
          },
        },
      },
    },
    connected: {
      meta: { source: 'ClientCnxn.SendThread.readResponse' },
      initial: 'readWrite',
      on: {
        REPLY: { actions: 'takeReply' },
        EVENT: { actions: 'takeEvent' },
        PING: { actions: 'hear' },
        ping: { actions: 'ping' },
        // However long the silence is, only a server can say that the session has expired.
        readTimeout: again,
        disconnected: { guard: 'isOwnConnection', ...again },
      },
      states: {
        readWrite: { meta: { source: 'ZooKeeper.States.CONNECTED' } },
        readOnly: {
          meta: { source: 'ZooKeeper.States.CONNECTEDREADONLY; SendThread.pingRwServer' },
          entry: 'startProbing',
          on: {
            probe: { actions: 'probe' },
            connected: { actions: 'askWhetherWritable' },
            ISRO: { guard: 'isWritable', actions: 'moveToWritable' },
          },
        },
      },
    },
    ended: {
      meta: { source: 'ZooKeeper.States.isAlive' },
      initial: 'closed',
      states: {
        closed: { meta: { source: 'ZooKeeper.close' }, entry: 'close' },
        expired: { meta: { source: 'SendThread.onConnected (negotiatedSessionTimeout <= 0)' }, entry: 'expire' },
        authFailed: { meta: { source: 'ZooKeeper.States.AUTH_FAILED' }, entry: 'failAuth' },
      },
    },
  },
});

/** Clients that start together with their servers wait this many milliseconds for the election, and then connect one by one. */
const [headStart, spacing] = [500, 50];

function first({ self, config, rulesOff, now }: Boot): ClientContext {
  const position = config.clients.findIndex(({ id }) => id === self);
  const options = config.clients[position];
  assert(options !== undefined, 'each client has its options');
  const nextAttempt = { after: now < 1 ? headStart + spacing * position : 0, server: null };
  return {
    options,
    config,
    rulesOff,
    ...newHandle(options),
    nextAttempt,
    nextXid: 1,
    waitingEvents: [],
    jobs: [],
    nextJob: 0,
    program: null,
  };
}
