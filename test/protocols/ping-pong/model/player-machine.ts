import { setup } from 'xstate';
import { type ProcessId, processId, type RequestId } from '../../../engine/kernel/ids';
import { initialContext, type MachineTypes } from '../../shared/machine/context';
import { asActions } from '../../shared/machine/implementations';
import type { Place } from '../../shared/machine/step';
import type { PlainProtocol } from '../../shared/plain';
import { because, know, newTurn, reach, reply, send, startTimer, stopTimer, type Turn } from '../../shared/turn';

export interface PingPong extends PlainProtocol {
  state: Place<Player>;
  stable: null;
  message: { readonly type: 'PING' | 'PONG' };
  request: 'ping';
  timer: 'timeout';
  milestone: 'answered';
  config: null;
  kind: 'player';
}

/** What a process knows. */
interface Player {
  readonly other: ProcessId;
  /** The request that waits for a PONG. */
  readonly request: RequestId | null;
  readonly pings: number;
  readonly pongs: number;
}
type PlayerTurn = Turn<PingPong, Player>;

const timeoutMs = 100;

/** The machine of both processes. An event has the name of its message or timer. A PONG that nobody waits for is ignored. */
export const playerMachine = setup({
  types: {} as MachineTypes<PingPong, Player>,
  actions: asActions(newTurn<PingPong, Player>, { ping, pong, finish, giveUp }),
}).createMachine({
  id: 'player',
  context: ({ input }) =>
    initialContext({ other: processId(input.self === 1 ? 2 : 1), request: null, pings: 0, pongs: 0 }),
  initial: 'idle',
  on: { PING: { actions: 'pong' } },
  states: {
    idle: { meta: { source: 'this example' }, on: { request: { target: 'waiting', actions: 'ping' } } },
    waiting: {
      meta: { source: 'this example' },
      on: { PONG: { target: 'idle', actions: 'finish' }, timeout: { target: 'idle', actions: 'giveUp' } },
    },
  },
});

function ping(turn: PlayerTurn, { id }: { readonly id: RequestId }): void {
  know(turn, { request: id, pings: turn.context.pings + 1 });
  send(turn, turn.context.other, { type: 'PING' });
  startTimer(turn, 'timeout', timeoutMs);
}

function pong(turn: PlayerTurn): void {
  because(turn, 'answer-every-ping', { from: turn.context.other });
  send(turn, turn.context.other, { type: 'PONG' });
}

function finish(turn: PlayerTurn): void {
  know(turn, { pongs: turn.context.pongs + 1 });
  stopTimer(turn, 'timeout');
  answer(turn, { error: null, value: 'PONG' });
  reach(turn, 'answered', { from: turn.context.other });
}

function giveUp(turn: PlayerTurn): void {
  answer(turn, { error: 'TIMEOUT', value: null });
}

function answer(turn: PlayerTurn, result: PingPong['result']): void {
  if (turn.context.request !== null) reply(turn, turn.context.request, result);
  know(turn, { request: null });
}
