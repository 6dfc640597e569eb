import type { Facts } from '../kernel/protocol';

/** Returns the text with this id. This folder contains no texts. */
export type Words = (id: string, values?: Facts) => string;
