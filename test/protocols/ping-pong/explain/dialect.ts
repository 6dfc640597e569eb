import type { Dialect } from '../../../engine/contract/dialect';
import { processId } from '../../../engine/kernel/ids';
import { plainDialect } from '../../shared/plain';
import { type PingPong, playerMachine } from '../model/player-machine';

const player = (id: number, name: string) => ({ id: processId(id), name, kind: 'player', stable: null }) as const;

const plain = plainDialect<PingPong>(
  { protocol: 'ping-pong', processes: [player(1, 'Ann'), player(2, 'Bob')], config: null },
  {
    states: Object.keys(playerMachine.states),
    requests: [{ form: 'ping', example: 'ping', help: 'ping-pong.scenario.help.ping' }],
    expectation: { form: 'PROCESS STATE', example: 'Ann idle', help: 'ping-pong.scenario.help.state' },
  },
);

export const dialect: Dialect<PingPong> = {
  ...plain,
  // A command can name a role, as in `crash caller`. The first one is the leader.
  roles: { caller: () => processId(1) },
  // For the examples of the help: what that role sends, receives, starts and reaches in a run with one request.
  samples: { message: 'PING', answer: 'PONG', timer: 'timeout', milestone: 'answered' },
};
