import { type Action, asActions, mapValues } from '../../../shared/machine/implementations';
import { actions as agreement } from '../../../zookeeper/model/actions';
import type { ServerContext } from '../../../zookeeper/model/state';
import type { Hooks } from '../../../zookeeper/model/turn';
import type { Timed } from '../timed';
import { isStandalone } from '../tree/members';
import { applied, finishSync } from './applied';
import { countAction } from './counters';
import { acceptClient, answerProbe, clientGone, connect, revalidate, takeRevalidation } from './links';
import { expire, takeCall } from './pipeline';
import { commitAndActivate, followLog, giveFirstVersion, learnFirstVersion } from './reconfig';
import {
  adoptMembers,
  answerPing,
  endLooking,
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
import { configOf, effectsOf, type ServerTurn, servingOf } from './turn';
import { sendLateEvents } from './watches';

/** Everything that a server with clients does, by the names in its machine. */
export const actions = {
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

type Act = (turn: ServerTurn, event: never) => void;

/** These functions as XState's actions. */
export const asServerActions = <Name extends string>(
  functions: Readonly<Record<Name, Act>>,
): Readonly<Record<Name, Action<ServerContext>>> => asActions(serverTurnOf, mapValues(functions, withBookkeeping));

// The turn that the agreement passes back is the one that it got.
const hooks: Hooks = { applied: (turn, txn, before) => applied(turn as ServerTurn, txn, before), beginSnapshot };

const serverTurnOf = (context: ServerContext, { now = servingOf(context).since }: Timed): ServerTurn => ({
  context,
  isOwn: false,
  ownRole: null,
  effects: [],
  hooks,
  now,
});

/** Any action can change the server's counters, and with reconfiguration its members. */
const withBookkeeping =
  (act: Act, name: string): Act =>
  (turn, event: Timed) => {
    const { context } = turn;
    const canReconfigure = configOf(context).features.reconfigEnabled && !isStandalone(configOf(context));
    if (canReconfigure && (event.type === 'NOTIFICATION' || event.type === 'UPTODATE')) learnFirstVersion(turn, event);
    act(turn, event as never);
    if (!isStandalone(configOf(context))) countAction(turn, name);
    if (!canReconfigure) return;
    if (turn.context.stable.history !== context.stable.history || turn.context.committed !== context.committed)
      followLog(turn, context);
    giveFirstVersion(turn);
    attachMembers(turn);
  };

/** Votes and UPTODATE carry the list of members, once it has a version. */
function attachMembers(turn: ServerTurn): void {
  const { members } = servingOf(turn.context);
  const effects = effectsOf(turn);
  for (const [i, effect] of effects.entries())
    if (
      members.version > 0 &&
      effect.type === 'send' &&
      (effect.message.type === 'NOTIFICATION' || effect.message.type === 'UPTODATE')
    )
      effects[i] = { ...effect, message: { ...effect.message, members } };
}
