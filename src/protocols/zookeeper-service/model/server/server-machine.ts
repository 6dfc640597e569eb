import { setup } from 'xstate';
import { initialContext, type MachineTypes } from '../../../shared/machine/context';
import { extended } from '../../../shared/machine/extended';
import { asGuards } from '../../../shared/machine/implementations';
import { firstContext } from '../../../zookeeper/model/first-context';
import { guards as agreementGuards } from '../../../zookeeper/model/guards';
import { serverMachine } from '../../../zookeeper/model/server-machine';
import type { ServerContext } from '../../../zookeeper/model/state';
import { turnOf } from '../../../zookeeper/model/turn';
import type { Service } from '../state';
import type { Boot, Timed } from '../timed';
import { areFirst, firstMembers } from '../tree/members';
import { actions, asServerActions } from './actions';
import { count, followLog } from './reconfig';
import { firstServing } from './serving';
import { linkAt, servingOf } from './turn';

const serviceSetup = setup({
  types: {} as MachineTypes<Service, ServerContext, Timed, Boot>,
  guards: {
    ...asGuards(agreementGuards),
    isClientChannel: ({ event }) => event.kind === 'connection' && event.channel === 'client',
    isFromClient: ({ context, event }) =>
      event.kind === 'message' && linkAt(context.data, event.connection) !== undefined,
    bringsNewerMembers: ({ context, event }) =>
      event.type === 'NOTIFICATION' &&
      event.message.members !== undefined &&
      !areFirst(event.message.members) &&
      event.message.members.version > servingOf(context.data).members.version,
  },
  actions: asServerActions(actions),
});

type Config = Parameters<typeof serviceSetup.createMachine>[0];
type State = Parameters<typeof serviceSetup.createStateConfig>[0];
type Transitions = NonNullable<State['on']>;
const clientPing = { guard: 'isFromClient', actions: 'takeCall' } as const;
const serving = (on: Transitions): State => ({
  entry: 'openToClients',
  exit: 'closeToClients',
  on: { PING: clientPing, request: { actions: 'takeDirect' }, ...on },
});
const learning = { REVALIDATE: { actions: 'takeRevalidation' }, SYNC: { actions: 'finishSync' } } as const;
/** Ballots of the old members no longer count, so the election starts again. */
const newMembers: Transitions = {
  NOTIFICATION: { guard: 'bringsNewerMembers', target: '#server.looking', actions: 'adoptMembers' },
};

/** A server of the agreement that serves clients in the phase `broadcast` (ZooKeeperServer). */
export const serviceMachine = serviceSetup.createMachine(
  extended<Config>(serverMachine.config, {
    context: ({ input }) => initialContext(first(input)),
    on: {
      connected: { guard: 'isClientChannel', actions: 'acceptClient' },
      disconnected: { guard: 'isClientChannel', actions: 'clientGone' },
      CONNECT: { actions: 'connect' },
      CALL: { actions: 'takeCall' },
      PING: clientPing,
      ISRO: { actions: 'answerProbe' },
      request: { actions: 'takeDirect' },
      'session.*': { actions: 'expire' },
      snapshot: { actions: 'continueSnapshot' },
      lateEvents: { actions: 'sendLateEvents' },
    },
    states: {
      looking: {
        exit: 'endLooking',
        on: { readOnly: { actions: 'serveReadOnly' } },
        states: { gathering: { on: newMembers }, finalizing: { on: newMembers } },
      },
      following: {
        states: {
          // Here it is a plain commit. The learner finds the new members in its log when it starts to serve.
          synchronization: { on: { COMMITANDACTIVATE: { actions: 'collectCommit' } } },
          broadcast: serving({ ...learning, COMMITANDACTIVATE: { actions: 'commitAndActivate' } }),
        },
      },
      observing: {
        states: {
          synchronization: { on: { INFORMANDACTIVATE: { actions: 'collectInform' } } },
          broadcast: serving({ ...learning, INFORMANDACTIVATE: { actions: 'commitAndActivate' } }),
        },
      },
      leading: {
        states: {
          broadcast: serving({
            PING: [clientPing, { actions: 'takeTouches' }],
            REVALIDATE: { actions: 'revalidate' },
            containers: { actions: 'reap' },
          }),
        },
      },
    },
  }),
);

function first({ now, kind, ...input }: Boot): ServerContext {
  const { self, config, stable } = input;
  const members = stable.members ?? firstMembers(config);
  const context = firstContext({ ...input, kind: members.observers.includes(self) ? 'observer' : 'participant' });
  const turn = turnOf({ ...context, service: firstServing(members, now) });
  if (config.features.reconfigEnabled) {
    count(turn, members, null);
    followLog(turn);
  }
  return turn.context;
}
