import { runTo } from '../../src/engine/kernel/run';
import { perform } from '../../src/engine/scenario/play';
import { readScript } from '../../src/engine/scenario/read-script';
import { zookeeperEntry } from '../../src/protocols/zookeeper/entries';
import text from '../../src/protocols/zookeeper/scenarios/main-job.txt?raw';

// Runs the engine in an empty page, to measure the memory of a run without the page.
const read = readScript({ file: 'main-job', text }, [zookeeperEntry]);
if (!read.ok) throw new Error('a shipped scenario can be read');
const first = perform(read.script).trace;

const engine = {
  trace: first,
  /** Extends the run of the first scenario. */
  grow(steps: number): number {
    engine.trace = runTo(engine.trace, steps);
    return engine.trace.steps.length;
  },
};
Object.assign(globalThis, { benchEngine: engine });
