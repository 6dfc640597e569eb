import type { Sentence } from './describe';
import type { ProcessId } from './ids';
import type { ProtocolTypes } from './protocol';
import type { Trace } from './trace';
import type { World } from './world';

type Fields = Readonly<Record<string, unknown>>;

/**
 * How a client joins a running cluster. A setup is fixed, so the run is replayed with one more client, which has not started.
 * The old run can be one of the protocol that this one replaces.
 */
export interface Joining {
  /** The front matter with a client that can start in this world. It connects to `server`, or else to one that serves. */
  plan(fields: Fields, world: World<ProtocolTypes>, server: ProcessId | null): JoinPlan | JoinRefusal;
  /** A request of the old run, for the new one. */
  request(old: ProtocolTypes['request']): ProtocolTypes['request'];
  /** Why the replayed run does not end as the old one does. Null if it does. */
  difference(old: Trace<ProtocolTypes>, replayed: Trace<ProtocolTypes>): Sentence | null;
}

export interface JoinPlan {
  readonly ok: true;
  readonly fields: Fields;
  readonly name: string;
}

export interface JoinRefusal {
  readonly ok: false;
  readonly reason: Sentence;
  /** Whether this cluster can have no clients at all, so that only a new one helps. */
  readonly offersCluster: boolean;
}
