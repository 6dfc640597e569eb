import { milliseconds, type ProcessId, processId, type RequestId } from '../../../engine/kernel/ids';
import type { BootInput, Effect, Protocol } from '../../../engine/kernel/protocol';
import { isRunning, type World } from '../../../engine/kernel/world';
import { chartEvent, chartOf, type Place, start, step } from '../../shared/machine';
import type { PlainProtocol } from '../../shared/plain';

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
type Turn = readonly [Player, readonly Effect<PingPong>[]];

const send = (to: ProcessId, type: 'PING' | 'PONG'): Effect<PingPong> => ({
  ...{ type: 'send', to, connection: null, message: { type } },
});

const reply = ({ request }: Player, result: PingPong['result']): readonly Effect<PingPong>[] =>
  request === null ? [] : [{ type: 'reply', request, result }];

const patience = milliseconds(100);

const actions = {
  ping: (player: Player, { id }: { readonly id: RequestId }): Turn => [
    { ...player, request: id, pings: player.pings + 1 },
    [send(player.other, 'PING'), { type: 'startTimer', timer: 'timeout', between: [patience, patience] }],
  ],
  pong: (player: Player): Turn => [
    player,
    [{ type: 'because', rule: 'answer-every-ping', facts: { from: player.other } }, send(player.other, 'PONG')],
  ],
  finish: (player: Player): Turn => [
    { ...player, request: null, pongs: player.pongs + 1 },
    [
      { type: 'stopTimer', timer: 'timeout' },
      ...reply(player, { error: null, value: 'PONG' }),
      { type: 'reach', milestone: 'answered', facts: { from: player.other } },
    ],
  ],
  giveUp: (player: Player): Turn => [{ ...player, request: null }, reply(player, { error: 'TIMEOUT', value: null })],
};

/** The chart of both processes. An event has the name of its message or timer. A PONG that nobody waits for is ignored. */
export const definition = {
  id: 'player',
  initial: 'idle',
  on: { PING: { actions: 'pong' } },
  states: {
    idle: { meta: { source: 'this example' }, on: { request: { target: 'waiting', actions: 'ping' } } },
    waiting: {
      meta: { source: 'this example' },
      on: { PONG: { target: 'idle', actions: 'finish' }, timeout: { target: 'idle', actions: 'giveUp' } },
    },
  },
};

const chart = chartOf({
  definition,
  actions,
  first: ({ self }: BootInput<PingPong>): Player => ({
    ...{ other: processId(self === 1 ? 2 : 1), request: null, pings: 0, pongs: 0 },
  }),
});

const hasTooManyPongs = ({ processes }: World<PingPong>): boolean =>
  processes.some((process) => isRunning(process) && process.state.context.pongs > process.state.context.pings);

export const pingPong: Protocol<PingPong> = {
  id: 'ping-pong',
  channels: {},
  rules: [{ id: 'answer-every-ping', source: 'this example', isSwitch: false }],
  milestones: ['answered'],
  auditor: {
    invariants: [{ id: 'no-extra-pong', source: 'this example' }],
    begin: () => null,
    observe: (ghost, _before, after) => [
      ghost,
      hasTooManyPongs(after) ? [{ invariant: 'no-extra-pong', facts: {} }] : [],
    ],
  },
  boot: (input) => start(chart, input),
  step: (state, event) => step(chart, state, chartEvent(event)),
  emptyStable: () => null,
};
