import type { BootInput } from '../../../engine/kernel/protocol';
import type { ChartEvent } from '../../shared/machine/events';
import type { Service } from './state';

/** An event with the clock of its process, in milliseconds. Only the first one has none. */
export type Timed = ChartEvent<Service> & { readonly now?: number };

export type Boot = BootInput<Service> & { readonly now: number };
