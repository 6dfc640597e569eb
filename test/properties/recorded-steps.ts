import type { BootInput, ProcessEvent, Protocol, ProtocolTypes } from '../../src/engine/kernel/protocol';

/** Everything that the processes received. */
export interface Recorded<P extends ProtocolTypes> {
  readonly boots: BootInput<P>[];
  readonly steps: (readonly [state: P['state'], event: ProcessEvent<P>])[];
}

/** Wraps a protocol and records what its processes receive. */
export const recording = <P extends ProtocolTypes>(
  protocol: Protocol<P>,
  { boots, steps }: Recorded<P>,
): Protocol<P> => ({
  ...protocol,
  boot(input) {
    boots.push(input);
    return protocol.boot(input);
  },
  step(state, event) {
    steps.push([state, event]);
    return protocol.step(state, event);
  },
});

/** Freezes a value completely. Any later change throws an exception. */
export function freeze<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  Object.freeze(value);
  for (const part of Object.values(value)) freeze(part);
  return value;
}
