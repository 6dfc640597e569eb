import type { ProtocolTypes } from './protocol';
import type { Step } from './trace';
import type { Setup, World } from './world';

// The worlds after the most recent steps. The story and the views read them right after the simulation, and would otherwise
// run the machines again. No result may depend on this cache: a replayed world is equal, but has other objects.

/** The worlds around a step. */
export interface CachedStep<P extends ProtocolTypes> {
  readonly step: Step<P>;
  readonly before: World<P>;
  readonly after: World<P>;
}

/** An election should fit, and its steps grow with the cluster. More worlds than that only slow the garbage collector down. */
const worldsPerProcess = 128;
const mostWorlds = 3072;

/** Null while the cache is off. */
let entries: unknown[] | null = new Array(mostWorlds);

const slotOf = <P extends ProtocolTypes>({ processes }: Setup<P>, { index }: Step<P>): number =>
  index % Math.min(processes.length * worldsPerProcess, mostWorlds);

export function cacheStep<P extends ProtocolTypes>(setup: Setup<P>, entry: CachedStep<P>): void {
  if (entries !== null) entries[slotOf(setup, entry.step)] = entry;
}

export function cachedStep<P extends ProtocolTypes>(setup: Setup<P>, step: Step<P>): CachedStep<P> | null {
  const entry = entries?.[slotOf(setup, step)] as CachedStep<P> | undefined;
  return entry?.step === step ? entry : null;
}

/** For bulk work that tells no story, which would only keep worlds alive that nothing reads. The cache is empty afterwards. */
export function withoutWorldCache<T>(compute: () => T): T {
  if (entries === null) return compute();
  entries = null;
  try {
    return compute();
  } finally {
    entries = new Array(mostWorlds);
  }
}
