import type { ProtocolTypes } from '../kernel/protocol';

/** How to count what one write costs, in runs without faults. */
export interface WriteMeasure<P extends ProtocolTypes = ProtocolTypes> {
  /** A value needs a quorum and a transaction needs every participant, so their costs are in separate tables. */
  readonly writes: 'value' | 'transaction';
  /** The field of the front matter for the number of servers, and its other fields. */
  readonly size: string;
  readonly fields?: Readonly<Record<string, unknown>>;
  /** The milestone before which no server accepts a write. Null: they accept it at once. */
  readonly ready: P['milestone'] | null;
  /** The command of the write. */
  readonly write: string;
  /** Whether the process that gets this command is the client. Other clients send a message to a server and get one back. */
  readonly isByClient: boolean;
  /** Whether the paper counts messages that tell the others the result. Otherwise the result rides on a later message. */
  readonly tellsResult: boolean;
  /** Whether a disk has the write. */
  isOn(disk: P['stable']): boolean;
}
