import type { ProtocolTypes } from '../kernel/protocol';
import type { Process, World } from '../kernel/world';

/** The clients, also dead ones, but not those that join the cluster only later. */
export const joinedClients = <P extends ProtocolTypes>({ processes, setup }: World<P>): readonly Process<P>[] =>
  processes.filter(
    ({ kind, incarnation }, i) =>
      kind === 'client' && (incarnation > 0 || setup.processes[i]?.waitsBeside === undefined),
  );
