import type { ProtocolTypes } from '../kernel/protocol';
import type { Setup } from '../kernel/world';
import type { TimeShape } from './setup-form';

/** The two ends of a time. They are equal for a single value. */
export type Ends = readonly [low: number, high: number];

/** A row of a protocol's table of settings that is a time. Its values have the unit of its shape. */
export interface TimeSetting extends TimeShape {
  /** Its key in `config`. */
  readonly key: string;
  readonly initial: Ends;
  /** Takes what `Dialect.writeSetup` has written for this key, if anything. */
  read(written: unknown): Ends;
  write(value: Ends): string | number;
}

/** The settings of a protocol that have to fit its network and its disks. */
export interface TimeSettings<P extends ProtocolTypes> {
  readonly rows: readonly TimeSetting[];
  /** The defaults are long enough for every preset, so no preset scales them. */
  readonly areGenerous?: boolean;
  /** The key of a switch in `config` that makes heartbeats wait for the disk. */
  readonly diskSwitch?: { readonly key: string; isOn(setup: Setup<P>): boolean };
}
