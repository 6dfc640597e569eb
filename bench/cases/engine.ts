import { changes } from '../../src/engine/trace-formats/moments';
import { clusterOf, driven, elected } from '../cluster';
import { collectGarbage, watchGarbageCollector } from '../gc-pauses';
import { type Lap, stopwatch } from '../stopwatch';
import { yardstick } from './yardstick';

interface EngineInput {
  readonly servers: number;
  readonly steps: number;
  readonly warmUpSteps: number;
}
export interface EngineOutput {
  readonly steps: number;
  readonly electionSteps: number;
  /** The whole run: election and writes, with the auditor and the trace. */
  readonly run: Lap;
  readonly gcMs: number;
  /** A replay of the same steps, without auditor and trace. */
  readonly fold: Lap;
  /** The speed of the yardstick, in events per second. */
  readonly yardstick: number;
}

/** Measures the speed of the engine, after a warm-up run. */
export async function measureEngine({ servers, steps, warmUpSteps }: EngineInput): Promise<EngineOutput> {
  const setup = clusterOf(servers);
  driven(elected(setup), warmUpSteps);
  const before = yardstick(5);
  collectGarbage();

  const pauses = watchGarbageCollector();
  const lap = stopwatch();
  const election = elected(setup);
  const trace = driven(election, steps);
  const run = lap();
  const gcMs = await pauses();

  collectGarbage();
  const again = stopwatch();
  let made = 0;
  for (const _ of changes(trace)) made++;
  const fold = again();
  if (made !== trace.steps.length) throw new Error('every step was replayed');
  const best = Math.max(before, yardstick(5));
  return { steps: made, electionSteps: election.steps.length, run, gcMs, fold, yardstick: best };
}
