import type { Diagram } from '../../../engine/contract/diagram';
import type { Setup } from '../../../engine/kernel/world';
import { diagramOf, type Plan } from '../../shared/diagram';
import { serverDiagram } from '../../zookeeper/explain/diagram';
import { clientMachine } from '../model/client/client-machine';
import { serviceMachine } from '../model/server/server-machine';
import type { Service } from '../model/state';

/** Compare the state diagram in ZooKeeper's Programmer's Guide. */
const client: Plan = {
  grids: [
    `
      down  connecting     connected.readOnly   connected.readOnly
      .     connecting     connected.readWrite  connected.readWrite
      .     ended.expired  ended.closed         ended.authFailed
    `,
    `
      down                 ended.expired        .
      connecting           connecting           connecting
      connected.readWrite  connected.readWrite  connected.readOnly
      ended.closed         ended.authFailed     .
    `,
    `
      connecting  connecting     connected.readOnly   connected.readOnly
      connecting  connecting     connected.readWrite  connected.readWrite
      down        ended.expired  ended.closed         ended.authFailed
    `,
  ],
  tones: { connecting: 'waiting', 'connected.readWrite': 'good', 'ended.expired': 'bad', 'ended.authFailed': 'bad' },
  labels: {
    'down > connecting': 'starts',
    'connecting > connected.readWrite': 'session',
    'connecting > connected.readOnly': 'noQuorum',
    'connecting > ended.expired': 'tooLate',
    'connected.readWrite > connecting': 'disconnected',
    'connected.readOnly > connecting': 'disconnected',
    'connected.readWrite > ended.closed': 'closes',
    'connected.readWrite > ended.authFailed': 'badAuth',
  },
  causes: { readTimeout: 'silence', wantsToConnect: 'reconnects', isClosed: 'closes', hasFailedAuth: 'badAuth' },
};

export function diagrams({ processes }: Setup<Service>): readonly Diagram[] {
  const servers = processes.filter(({ kind }) => kind !== 'client');
  const clients = processes.filter(({ kind }) => kind === 'client');
  return [
    serverDiagram(serviceMachine, servers, { membersChange: true }),
    diagramOf('client', clientMachine, clients, client),
  ];
}
