import type { Portrait } from '../kernel/describe';
import type { Dialect } from '../kernel/dialect';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Story } from '../kernel/story';

/** The parts of a protocol that writers need. */
export interface Describer<P extends ProtocolTypes> {
  readonly portrait: Portrait<P>;
  readonly dialect: Dialect<P>;
  readonly story: Story<P>;
}
