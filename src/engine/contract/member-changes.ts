import type { ProcessId } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Sentence } from '../kernel/sentence';
import type { World } from '../kernel/world';
import type { JoinPlan } from './joining';

/** How the user replaces a server by clicks. A setup is fixed, so the run is replayed with one more server, which has not started. */
export interface MemberChanges<P extends ProtocolTypes> {
  /** Null if no server can be added in this world. */
  newServer(fields: JoinPlan['fields'], world: World<P>): NewServer | null;
  /** Whether a request has taken this process out of the cluster. "Restore all" leaves it down. */
  isRemoved(world: World<P>, id: ProcessId): boolean;
}

export interface NewServer {
  /** Its item in a menu. */
  readonly says: Sentence;
  /** The front matter that has it. */
  readonly fields: JoinPlan['fields'];
  readonly name: string;
  /** The request that makes it a member. */
  readonly command: string;
}
