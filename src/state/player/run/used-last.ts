/** Caches an entry for each of two runs. `found` replaces `before`, so that the other run keeps its entry. */
export const usedLast = <Known>(known: readonly Known[], found: Known, before = found): readonly Known[] =>
  known[0] === found ? known : [found, ...known.filter((one) => one !== found && one !== before).slice(0, 1)];
