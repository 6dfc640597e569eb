import { withoutWorldCache } from '../../src/engine/kernel/world-cache';
import { clusterOf, driven, elected } from '../cluster';
import { collectGarbage } from '../gc-pauses';

export function measureRetained({ servers, steps }: { readonly servers: number; readonly steps: number }) {
  const setup = clusterOf(servers);
  // The first run leaves compiled code in memory. It does not belong to the trace.
  driven(elected(setup), steps / 10);
  const before = withoutWorldCache(heapAfterCollection);
  const trace = driven(elected(setup), steps);
  const cached = heapAfterCollection();
  const after = withoutWorldCache(heapAfterCollection);
  return { steps: trace.steps.length, bytesPerStep: (after - before) / trace.steps.length, cacheBytes: cached - after };
}

export function heapAfterCollection(): number {
  collectGarbage();
  collectGarbage();
  return process.memoryUsage().heapUsed;
}
