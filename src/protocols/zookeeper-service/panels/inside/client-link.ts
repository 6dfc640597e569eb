import type { ProcessId } from '../../../../engine/kernel/ids';
import type { ClientContext } from '../../model/client/state';

/** The server of a client. Without a connection, the last one that has worked. */
export const lastServerOf = ({ connection, server, hosts, worked }: ClientContext): ProcessId | null =>
  connection === null ? (hosts[worked] ?? server) : server;
