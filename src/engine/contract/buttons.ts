import type { Duration, ProcessId } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Sentence } from '../kernel/sentence';
import type { World } from '../kernel/world';
import type { Invitation } from './key-sentences';

/** What the buttons below the cards mean in a protocol. "Restore all" means the same in all of them. */
export interface Buttons<P extends ProtocolTypes> {
  /** What people call the process that is in charge. */
  role(world: World<P>): 'leader' | 'coordinator' | 'proposer';
  /** No card shows that role, so Kill has the name of the process. */
  readonly killsByName?: boolean;
  /** The process that has this role now. */
  leader(world: World<P>): ProcessId | null;
  /** The processes that "Split" cuts off. `leader` is null unless it runs. */
  minority(world: World<P>, leader: ProcessId | null): readonly ProcessId[];
  /** The voters that still run, if they are too few to decide anything. Otherwise none. */
  survivors?(world: World<P>): readonly ProcessId[];
  /** The name of the usual request, such as "Propose". */
  readonly requestName: Sentence;
  /** Only a protocol that has `read` lets the user choose a `server`, which is up. */
  request(world: World<P>, server?: ProcessId | null): UsualRequest;
  /** Reads what was written last, by default from the server that `request` goes to. */
  read?(world: World<P>, server?: ProcessId | null): UsualRequest;
  /** What a card asks for before it sends the command of `Story.write`. `word` counts from 0, which is the process. */
  readonly requestFields: readonly { readonly label: Sentence; readonly word: number }[];
  /** How long the others wait for a leader at most, if a slow disk can keep it silent. */
  longestWait?(world: World<P>): Duration;
  /** Whether a leader takes writes, and the other running servers are a quorum without it. */
  canSpareLeader?(world: World<P>): boolean;
  /** What to ask for in the world at the end of a tab's opening. The default, also for null, is Kill without a second line. */
  invitation?(world: World<P>): Invitation | null;
}

export type UsualRequest =
  | { readonly type: 'possible'; readonly command: string; readonly target: ProcessId }
  /** `target` would take it, if it were running. */
  | { readonly type: 'impossible'; readonly reason: Sentence; readonly target?: ProcessId }
  /** The protocol decides only once, and has done so. */
  | { readonly type: 'decided' };
