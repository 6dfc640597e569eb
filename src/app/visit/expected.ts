import type { Memory } from '../../state/page/memory';

/** The parts of the address that can name a run. */
export interface Address {
  readonly hash: string;
  readonly search: string;
}

/** Set as soon as a run is saved. So a first visit does not wait for an empty storage. */
export const keptKey = 'kept';

/** Whether the page will probably show another run than the first scenario: one from the address, or a saved one. */
export const isRunExpected = ({ hash, search }: Address, memory: Memory): boolean =>
  hash.length > 1 || new URLSearchParams(search).has('scenario') || memory.read(keptKey) !== null;
