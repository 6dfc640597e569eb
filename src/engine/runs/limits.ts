/** Each branch keeps a whole run in memory. */
export const maxBranches = 50;

/** The player checks every breakpoint at every step, so more of them would make playing slow. */
export const maxBreakpoints = 20;

/** The multipliers of the pace that a user can choose. */
export const slowest = 0.25;
export const fastest = 16;
