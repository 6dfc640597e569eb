import type { ProtocolTypes } from '../kernel/protocol';
import type { Trace } from '../kernel/trace';
import type { World } from '../kernel/world';

export type AnyTrace = Trace<ProtocolTypes>;

export type AnyWorld = World<ProtocolTypes>;
