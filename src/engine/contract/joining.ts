import type { ProcessId } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Sentence } from '../kernel/sentence';
import type { Trace } from '../kernel/trace';
import type { World } from '../kernel/world';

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
  /** Reads a line as the console of a client does. `server` is the one that the client must use. Null if it needs no client. */
  readCall(line: string, world: World<ProtocolTypes>, server: ProcessId | null): TypedCall | null;
  /** What that console prints for the newest request. Empty without an answer. */
  lastOutput(world: World<ProtocolTypes>): string;
}

/** `request` follows the name of a client in a command. `client` is null if one must join first. */
export type TypedCall =
  | { readonly ok: true; readonly request: string; readonly client: ProcessId | null }
  | { readonly ok: false; readonly found: string; readonly expected: Sentence };

/** The front matter from before some clients were added, and the requests of a run for it. */
export interface BeforeJoins<P extends ProtocolTypes> {
  readonly fields: Fields;
  request(own: P['request']): ProtocolTypes['request'];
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
