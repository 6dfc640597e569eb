import type { ConnectionId, ProcessId, RequestId } from '../../../../engine/kernel/ids';
import { mapValues } from '../../../shared/machine/implementations';
import { know, reply } from '../../../shared/turn';
import { release, runProgram, startProgram, wake } from '../recipes/run';
import { readCommand } from '../shell/commands';
import { refused } from '../shell/output';
import type { Arrived, ServiceRequest } from '../state';
import {
  askForSession,
  begin,
  dial,
  ending,
  giveUp,
  hear,
  ping,
  probe,
  startOver,
  startProbing,
  takeEvent,
  takeReply,
  updateServerList,
  waitToConnect,
} from './connection';
import { endCallback } from './events';
import { startJob } from './jobs';
import { type ClientTurn, hasEnded } from './state';

/** What the user types. */
function takeCommand(
  turn: ClientTurn,
  { id, request: { words }, now }: { readonly id: RequestId; readonly request: ServiceRequest; readonly now: number },
): void {
  const read = readCommand(words);
  if (!read.ok) return reply(turn, id, refused('UNIMPLEMENTED', `Command not found: ${words[0]}`));
  const command = read.value;
  switch (command.type) {
    case 'connect':
    case 'reconnect':
      if (command.type === 'reconnect' && hasEnded(turn.context))
        return reply(turn, id, refused('SESSIONEXPIRED', 'Not connected'));
      know(turn, { wish: command });
      return reply(turn, id, refused(null, ''));
    case 'updateServerList':
      updateServerList(turn, command.servers, now);
      return reply(turn, id, refused(null, ''));
    case 'recipe':
      return reply(turn, id, startProgram(turn, command));
    case 'release':
      return reply(turn, id, release(turn));
    default:
      return startJob(turn, command, id);
  }
}

interface Opened {
  readonly peer: ProcessId;
  readonly connection: ConnectionId;
}

const acts = {
  waitToConnect,
  dial,
  askForSession,
  begin,
  giveUp,
  startOver,
  takeReply,
  takeEvent,
  hear,
  ping,
  takeCommand,
  endCallback,
  wake,
  startProbing,
  probe,
  close: ending('Closed'),
  expire: ending('Expired'),
  failAuth: ending('AuthFailed'),
  askWhetherWritable: (turn: ClientTurn, { peer, connection }: Opened) =>
    void turn.effects.push({ type: 'send', to: peer, connection, message: { type: 'ISRO', answer: null } }),
  moveToWritable: (turn: ClientTurn, { from }: Arrived<'ISRO'>) =>
    know(turn, { wish: { type: 'reconnect', server: from } }),
  hangUpStray: (turn: ClientTurn, { connection }: Opened) => void turn.effects.push({ type: 'hangUp', connection }),
};

/** Whatever has happened, a recipe may be able to go on. */
const thenRunProgram = (act: (turn: ClientTurn, event: never) => void) => (turn: ClientTurn, event: never) => {
  act(turn, event);
  runProgram(turn);
};

/** Everything that a client does, by the names in its machine. */
export const actions = mapValues(acts, thenRunProgram);
