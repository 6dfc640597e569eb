import type { Protocol } from '../../../engine/kernel/protocol';
import { isRunning, type World } from '../../../engine/kernel/world';
import { behaviourOf } from '../../shared/machine/step';
import { type PingPong, playerMachine } from './player-machine';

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
  ...behaviourOf<PingPong>(playerMachine),
  emptyStable: () => null,
};
