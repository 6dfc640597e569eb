import { processId } from '../../../engine/kernel/ids';
import { plainDialect } from '../../shared/plain';
import { definition, type PingPong } from '../model/protocol';

const player = (id: number, name: string) => ({ id: processId(id), name, kind: 'player', stable: null }) as const;

export const dialect = plainDialect<PingPong>(
  { protocol: 'ping-pong', processes: [player(1, 'Ann'), player(2, 'Bob')], config: null },
  {
    states: Object.keys(definition.states),
    requests: [{ form: 'ping', example: 'ping', help: 'ping-pong.scenario.help.ping' }],
    expectation: { form: 'PROCESS STATE', example: 'Ann idle', help: 'ping-pong.scenario.help.state' },
  },
);
