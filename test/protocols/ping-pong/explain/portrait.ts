import { plainPortrait } from '../../shared/plain';
import { type PingPong, playerMachine } from '../model/player-machine';

export const portrait = plainPortrait<PingPong>('ping-pong', {
  machine: playerMachine,
  families: { PING: 'request', PONG: 'ack' },
});
