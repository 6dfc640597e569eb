import type { ProtocolPackage } from '../package';

/** The smallest protocol: one process sends PING, and the other answers with PONG. */
export const pingPong: ProtocolPackage = {
  name: 'ping-pong',
  place: 5,
  home: import.meta.url,
  protocols: ['ping-pong'],
  load: () => import('./entries'),
  parts: {
    explain: () => import('./explain'),
  },
  firstScenario: 'first-ping',
  tabs: [{ name: 'Ping', place: 7, protocols: ['ping-pong'], healthyRun: 'first-ping', variants: [] }],
  files: () => import('./files'),
};
