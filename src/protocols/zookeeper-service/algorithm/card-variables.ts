import type { Value, Variables } from '../../../engine/contract/algorithm';
import type { Process, Setup } from '../../../engine/kernel/world';
import { none } from '../../shared/algorithm';
import { tallyText } from '../../shared/line-values';
import { cardVariables as serverVariables } from '../../zookeeper/algorithm/card-variables';
import type { ZooKeeper } from '../../zookeeper/model/state';
import { shortZxid } from '../../zookeeper/model/zxid';
import type { Packet } from '../model/client/state';
import { clientOf } from '../model/servers-only';
import type { Service } from '../model/state';

/** Those of a client have the names in ClientCnxn. It has no disk. */
export function cardVariables(process: Process<ZooKeeper>, setup: Setup<ZooKeeper>): Variables {
  const member = process as unknown as Process<Service>;
  if (member.kind !== 'client') return serverVariables(process, setup);
  const client = clientOf(member);
  if (client === null) return {};
  return {
    sessionState: client.state,
    sessionId: client.session ?? none,
    [client.session === null ? 'sessionTimeout' : 'negotiatedSessionTimeout']: `${client.timeout} ms`,
    lastZxid: shortZxid(client.lastZxid),
    outgoingQueue: callsIn(client.outgoing),
    pendingQueue: callsIn(client.pending),
  };
}

const callsIn = (queue: readonly Packet[]): Value => tallyText(queue.map(({ call }) => call.type));
