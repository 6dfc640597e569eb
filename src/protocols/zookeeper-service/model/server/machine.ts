import type { BootInput } from '../../../../engine/kernel/protocol';
import { type Chart, type ChartEvent, type ChartState, chartOf } from '../../../shared/machine';
import { actions as agreement } from '../../../zookeeper/model/actions';
import { guards as agreementGuards, firstContext, serverFigure } from '../../../zookeeper/model/machine';
import type { ServerContext } from '../../../zookeeper/model/state';
import { type Hooks, turnOf } from '../../../zookeeper/model/turn';
import type { Service, ServiceEffect } from '../state';
import { areFirst, firstMembers, isStandalone } from '../tree/members';
import { applied, finishSync } from './applied';
import { countAction } from './counters';
import { acceptClient, answerProbe, clientGone, connect, revalidate, takeRevalidation } from './links';
import { expire, takeCall } from './pipeline';
import { commitAndActivate, count, followLog, giveFirstVersion, learnFirstVersion } from './reconfig';
import {
  adoptMembers,
  answerPing,
  endLooking,
  firstServing,
  lookForLeader,
  reap,
  serveReadOnly,
  startServing,
  stopServing,
  takeDirect,
  takeForwarded,
  takeLead,
  takeTouches,
  takeUpToDate,
} from './serving';
import { beginSnapshot, continueSnapshot } from './snapshot';
import { configOf, effectsOf, linkAt, type ServerTurn, servingOf } from './turn';
import { sendLateEvents } from './watches';

/** An event with the clock of its server. Only the first one has none. */
export type Timed = ChartEvent<Service> & { readonly now?: number };

const actions = {
  ...agreement,
  // These replace actions of the agreement.
  lookForLeader,
  takeLead,
  answerPing,
  takeForwarded,
  startServing: takeUpToDate,
  openToClients: startServing,
  closeToClients: stopServing,
  endLooking,
  serveReadOnly,
  acceptClient,
  clientGone,
  connect,
  answerProbe,
  takeCall,
  takeDirect,
  takeTouches,
  revalidate,
  takeRevalidation,
  finishSync,
  expire,
  reap,
  continueSnapshot,
  sendLateEvents,
  adoptMembers,
  commitAndActivate,
};

const guards = {
  ...agreementGuards,
  isClientChannel: (_: ServerContext, event: Timed) => event.kind === 'connection' && event.channel === 'client',
  isFromClient: (knows: ServerContext, event: Timed) =>
    event.kind === 'message' && linkAt(knows, event.connection) !== undefined,
  bringsNewerMembers: (knows: ServerContext, event: Timed) =>
    event.type === 'NOTIFICATION' &&
    event.message.members !== undefined &&
    !areFirst(event.message.members) &&
    event.message.members.version > servingOf(knows).members.version,
};

type State = ChartState<keyof typeof actions, keyof typeof guards>;

/** A state of the agreement with more transitions. Of those for one event, the new ones come first. */
function extended(state: State, { on = {}, states = {}, ...more }: State): State {
  const wires = Object.entries(on).map(([event, own]) => [event, [own, state.on?.[event] ?? []].flat()]);
  const inner = Object.entries(states).map(([name, own]) => [name, extended(state.states?.[name] ?? {}, own)]);
  return {
    ...state,
    ...more,
    on: { ...state.on, ...Object.fromEntries(wires) },
    ...(state.states && { states: { ...state.states, ...Object.fromEntries(inner) } }),
  };
}

type Wires = NonNullable<State['on']>;
const clientPing = { guard: 'isFromClient', actions: 'takeCall' } as const;
const serving = (on: Wires): State => ({
  entry: 'openToClients',
  exit: 'closeToClients',
  on: { PING: clientPing, request: { actions: 'takeDirect' }, ...on },
});
const learning = { REVALIDATE: { actions: 'takeRevalidation' }, SYNC: { actions: 'finishSync' } } as const;
/** Ballots of the old members no longer count, so the election starts again. */
const newMembers: Wires = {
  NOTIFICATION: { guard: 'bringsNewerMembers', target: '#server.looking', actions: 'adoptMembers' },
};

/** A server of the agreement that serves clients in the phase `broadcast` (ZooKeeperServer). */
export const serviceFigure: State = extended(serverFigure, {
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
});

// The turn that the agreement passes back is the one that it got.
const hooks: Hooks = { applied: (turn, txn, before) => applied(turn as ServerTurn, txn, before), beginSnapshot };

type Act = (turn: ServerTurn, event: never) => void;

function runTurn(
  name: string,
  act: Act,
  context: ServerContext,
  event: Timed,
): readonly [ServerContext, readonly ServiceEffect[]] {
  const now = event.now ?? servingOf(context).since;
  const turn: ServerTurn = { context, isOwn: false, ownRole: null, effects: [], hooks, now };
  const canReconfigure = configOf(context).features.reconfigEnabled && !isStandalone(configOf(context));
  if (canReconfigure && (event.type === 'NOTIFICATION' || event.type === 'UPTODATE')) learnFirstVersion(turn, event);
  act(turn, event as never);
  if (!isStandalone(configOf(context))) countAction(turn, name);
  if (!canReconfigure) return [turn.context, effectsOf(turn).slice()];
  if (turn.context.stable.history !== context.stable.history || turn.context.committed !== context.committed)
    followLog(turn, context);
  giveFirstVersion(turn);
  const { members } = servingOf(turn.context);
  const withMembers = (effect: ServiceEffect): ServiceEffect =>
    effect.type === 'send' &&
    (effect.message.type === 'NOTIFICATION' || effect.message.type === 'UPTODATE') &&
    members.version > 0
      ? { ...effect, message: { ...effect.message, members } }
      : effect;
  return [turn.context, effectsOf(turn).map(withMembers)];
}

export type Boot = BootInput<Service> & { readonly now: number };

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

/** What an earlier behaviour can replace: all actions, and one guard. */
export const functions = { ...actions, hasQuorumOfVotes: guards.hasQuorumOfVotes };

/** The chart with these functions behind their names. */
export const chartWith = ({ hasQuorumOfVotes, ...table }: typeof functions): Chart<ServerContext, ServiceEffect> =>
  chartOf({
    definition: { id: 'server', ...serviceFigure },
    actions: Object.fromEntries(
      Object.entries(table).map(([name, act]) => [
        name,
        (knows: ServerContext, event: Timed) => runTurn(name, act, knows, event),
      ]),
    ),
    guards: { ...guards, hasQuorumOfVotes },
    first,
  });

export const serverChart = chartWith(functions);
