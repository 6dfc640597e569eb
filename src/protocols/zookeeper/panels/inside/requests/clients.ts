import type { ProcessId } from '../../../../../engine/kernel/ids';
import type { Facts, ProtocolTypes } from '../../../../../engine/kernel/protocol';
import { actorOf } from '../../../../../engine/kernel/run';
import { at, last } from '../../../../../engine/kernel/vector';
import type { ClientRequest } from '../../../../../engine/kernel/world';
import type { SheetMoment } from '../../../../../ui/panels/sheet';
import { writeRequest } from '../../../explain/request-text';
import { shortened } from '../../../model/data/txn-text';
import type { ServerContext, ZooKeeper } from '../../../model/state';
import type { Calls, Mode } from './processors';

/** All that differs between runs with and without client processes. */
export interface Clients {
  readonly caller: Caller | null;
  /** The mode of a server that has a single chain. Null for all others. */
  singleMode(server: ServerContext): Extract<Mode, 'standalone' | 'read-only'> | null;
  callsAt(server: ServerContext): Omit<Calls, 'mode'>;
}

/** One kind of message between two processes. */
export interface Wire {
  readonly type: 'call' | 'reply' | 'REQUEST' | 'PROPOSAL' | 'ACK' | 'COMMIT' | 'INFORM';
  readonly isCut: boolean;
  /** Whether the last step has delivered such a message. */
  readonly hasDelivered: boolean;
  /** Those under way. `text` is their zxid, if they have one. */
  readonly messages: readonly { readonly key: string; readonly text: string }[];
}

export interface Packet {
  readonly xid: number;
  readonly text: string;
}

/** The client that the sheet follows. Without a connection it has no wires, and `server` is its last one. */
export type Caller = { readonly server: ProcessId | null; readonly wires: readonly Wire[] } & (
  | { readonly type: 'direct'; readonly text: string; readonly status: 'open' | 'answered' | 'lost' }
  | {
      readonly type: 'process';
      readonly name: string;
      readonly status: 'connected' | 'unconnected' | 'paused' | 'down';
      readonly outgoing: readonly Packet[];
      readonly pending: readonly Packet[];
    }
);

/** The requests that the user gives to the servers themselves. */
export function directClients(moment: SheetMoment<ZooKeeper>): Clients {
  const { requests } = moment.world;
  const textOf = (id: unknown): string => {
    const asked = at(requests, Number(id));
    return asked === undefined ? '' : shortened(writeRequest(asked.request));
  };
  const latest = last(requests);
  return {
    caller: latest === undefined ? null : directCaller(latest, textOf(latest.id), moment.step),
    singleMode: () => null,
    callsAt: ({ self, pending }) => ({
      waiting: pending.map(({ id }) => ({ key: `request ${id}`, zxid: null, text: textOf(id), reason: 'leader' })),
      hasTaken:
        decisionsOf(moment, self, ['read-locally', 'forward-to-leader']).length > 0 ||
        decisionsOf(moment, self, ['proposal']).some(({ server }) => server === self),
      answered: decisionsOf(moment, self, ['read-locally']).map(({ request }) => textOf(request)),
    }),
  };
}

export function directCaller<P extends ProtocolTypes>(request: ClientRequest<P>, text: string, step: number): Caller {
  const { target, outcome } = request;
  const wires: readonly Wire[] = [
    { type: 'call', isCut: false, hasDelivered: request.step === step, messages: [] },
    { type: 'reply', isCut: false, hasDelivered: outcome?.step === step, messages: [] },
  ];
  const status = outcome?.type ?? 'open';
  return { type: 'direct', server: target, text, status, wires: status === 'lost' ? [] : wires };
}

/** The facts of each of these rules that a process has applied in the last step. */
export function decisionsOf<P extends ProtocolTypes>(
  moment: Pick<SheetMoment<P>, 'trace' | 'step'>,
  id: ProcessId,
  rules: readonly string[],
): readonly Facts[] {
  const step = at(moment.trace.steps, moment.step);
  if (step === undefined || actorOf(step) !== id) return [];
  return step.effects.flatMap((effect) =>
    effect.type === 'because' && rules.includes(effect.rule) ? [effect.facts] : [],
  );
}
