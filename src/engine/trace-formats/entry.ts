import type { Portrait } from '../contract/describe';
import type { Dialect } from '../contract/dialect';
import type { Story } from '../contract/story';
import type { ProtocolTypes } from '../kernel/protocol';

/** The parts of a protocol that writers need. */
export interface Describer<P extends ProtocolTypes> {
  readonly portrait: Portrait<P>;
  readonly dialect: Dialect<P>;
  readonly story: Story<P>;
}
