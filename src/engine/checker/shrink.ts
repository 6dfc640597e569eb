import type { ProtocolTypes } from '../kernel/protocol';
import type { Trace } from '../kernel/trace';
import { type Cue, leastSlowness } from './cues';
import { type Performance, perform, type Script } from './schedule';

type Path = Pick<Script, 'start' | 'cues' | 'isReached' | 'accepts'>;

const none: ReadonlySet<string> = new Set();

/** The steps that all tries may take together. A long random path would otherwise need many seconds. */
const mostEffort = 12_000;

/** A run of the kernel that reaches the end of a path with few acts. Null if the kernel cannot follow the path. */
export function shortestRun(path: Path): Trace<ProtocolTypes> | null {
  // No act can hold back a write that has begun. So the disk must be slow enough from the start.
  for (const factor of path.cues.some(slowsDisk) ? [1, 10, 100] : [1]) {
    const run = inBestOrder({ ...path, cues: path.cues.map((cue) => slowerBy(factor, cue)) });
    if (run !== null) return run;
  }
  return null;
}

const slowsDisk = (cue: Cue): cue is Cue & { readonly type: 'act' } =>
  cue.type === 'act' && cue.act.type === 'slowDisk' && cue.act.factor > 1;

const slowerBy = (factor: number, cue: Cue): Cue =>
  slowsDisk(cue) ? { ...cue, act: { type: 'slowDisk', process: cue.process, factor: factor * leastSlowness } } : cue;

function inBestOrder(path: Path): Trace<ProtocolTypes> | null {
  const runs = (['own', 'acts', 'all'] as const).flatMap((order) => {
    const script: Script = { ...path, order, strict: null, skipped: none, delays: new Map() };
    const loose = { ...script, strict: none };
    const [first, played] = perform(loose) === null ? [script, perform(script)] : [loose, perform(loose)];
    return played === null ? [] : [withSingleDelays(...shrunk(first, played))];
  });
  return runs.reduce<Trace<ProtocolTypes> | null>(
    (best, run) => (best !== null && actsOf(best) <= actsOf(run) ? best : run),
    null,
  );
}

const actsOf = ({ interventions }: Trace<ProtocolTypes>): number => interventions.length;

/** Leaves out every delay and every fault without which the run still reaches its end. */
function shrunk(first: Script, played: Performance): readonly [Script, Performance] {
  let [script, best] = [first, played];
  let effort = 0;
  const tries = (change: Partial<Script>): boolean => {
    effort += best.trace.steps.length - script.start.steps.length;
    if (effort > mostEffort) return false;
    const next = { ...script, strict: new Set(best.delays.keys()), ...change };
    const shorter = perform(next);
    if (shorter === null || actsOf(shorter.trace) >= actsOf(best.trace)) return false;
    [script, best] = [next, shorter];
    return true;
  };
  for (let hasShrunk = true; hasShrunk;) {
    const before = best;
    // Large groups first: most delays are not needed, and some can only go together.
    for (let size = best.delays.size; size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2))
      for (let from = 0; from < best.delays.size;) {
        const strict = new Set([...best.delays.keys()].toSpliced(from, size));
        if (!tries({ strict })) from += size;
      }
    for (const { type, key } of script.cues)
      if (type !== 'event' && !script.skipped.has(key)) tries({ skipped: new Set([...script.skipped, key]) });
    hasShrunk = best !== before;
  }
  return [script, best];
}

/** An event that waits until further notice needs two acts. Times move when they become one, so this can take a few rounds. */
function withSingleDelays(script: Script, played: Performance): Trace<ProtocolTypes> {
  let best = played.trace;
  let next: Performance | null = played;
  for (let round = 0; round < 6 && next !== null && next.delays.size > 0; round++) {
    next = perform({ ...script, delays: next.delays });
    if (next !== null && actsOf(next.trace) <= actsOf(best)) best = next.trace;
  }
  return best;
}
