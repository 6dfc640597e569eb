import type { ProtocolTypes } from '../kernel/protocol';
import type { Setup } from '../kernel/world';
import type { TimeShape } from './setup-form';

/** The two ends of a time. They are equal for a single value. */
export type Ends = readonly [low: number, high: number];

/** Everything in a setup that is about time. */
export interface Network {
  /** In milliseconds, one way. */
  readonly latency: Ends;
  /** In milliseconds. */
  readonly disk: Ends;
  /** The share of the packets that get lost. */
  readonly loss: number;
  /** The protocol's timeouts and intervals, by their keys in `config`, each in its own unit. */
  readonly times: Readonly<Record<string, Ends>>;
  readonly heartbeatsWait: boolean;
}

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
  /** Each gets a slider. */
  readonly rows: readonly TimeSetting[];
  /** The hints and shaded parts of some rows. Their sliders come first, in this order. */
  notes(network: Network, config: P['config']): readonly TimeNote[];
  /** The keys of the rows that this variant never reads. They get no slider. */
  unusedIn?(config: P['config']): readonly string[];
  /** The id of a text that says why these times do not go together, or null. */
  conflict?(times: Network['times']): string | null;
  /** The key of the row that has the length of a tick. */
  readonly tick?: string;
  /** The defaults are long enough for every preset, so no preset scales them. */
  readonly areGenerous?: boolean;
  /** The key of a switch in `config` that makes heartbeats wait for the disk. */
  readonly diskSwitch?: { readonly key: string; isOn(setup: Setup<P>): boolean };
}

/** What the page says about one setting on a network. */
export interface TimeNote {
  readonly key: string;
  /** The id of its name. Without it, the page shows the key. */
  readonly label?: string;
  /** The id of a sentence, and the times in it, in milliseconds. */
  readonly hint: string;
  readonly values?: Readonly<Record<string, number>>;
  /** A timeout of at most this length can fire although its peers run and no message is lost. One request is open at a time. */
  readonly neededMs?: number;
}
