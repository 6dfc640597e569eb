// In a file of its own, so that running a scenario does not load the reader of pasted rows.

/** The word for a position without an entry. */
export const gap = '-';
