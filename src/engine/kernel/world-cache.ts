import type { ProtocolTypes } from './protocol';
import type { Step, Trace } from './trace';
import type { Setup, World } from './world';

// The worlds after the steps that were last simulated for a story, or replayed. The story and the views read them next, and would
// otherwise run the machines again. Other simulations store none: once worlds survive, V8 allocates all of them in its slow, old heap.
// No result may depend on this cache: a replayed world is equal, but has other objects.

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

/** A simulation stores the worlds of the steps before this one. */
let cachedUntil = 0;

const capacityFor = <P extends ProtocolTypes>({ processes }: Setup<P>): number =>
  Math.min(processes.length * worldsPerProcess, mostWorlds);
const slotOf = <P extends ProtocolTypes>(setup: Setup<P>, { index }: Step<P>): number => index % capacityFor(setup);

/** For a simulation that is told next, from the end of `told` on. Only its first worlds are stored, because later ones would push those out. */
export function cachingWorlds<P extends ProtocolTypes, T>(told: Trace<P>, simulate: () => T): T {
  const outer = cachedUntil;
  cachedUntil = told.steps.length + capacityFor(told.setup);
  try {
    return simulate();
  } finally {
    cachedUntil = outer;
  }
}

export const isToBeTold = <P extends ProtocolTypes>({ index }: Step<P>): boolean => index < cachedUntil;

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
