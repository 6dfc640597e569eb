import { instant } from '../src/engine/kernel/ids';
import type { MadeRun } from '../src/engine/runs/made-run';
import { madeRunOf } from '../src/engine/runs/made-run';
import { endOf, stepAt } from '../src/engine/runs/timeline';
import { perform } from '../src/engine/scenario/play';
import { readScript } from '../src/engine/scenario/read-script';
import { linkOf } from '../src/engine/sharing/link';
import { savedRunOf } from '../src/engine/sharing/save-run';
import { entry } from '../src/state/player/player-fixture';

/** A cluster with so many writes that about `messages` messages are always in flight. */
export interface Traffic {
  readonly servers: number;
  readonly messages: number;
}

/** Links to such a run. They open it paused, at a step where traffic is steady. */
export interface TrafficLinks {
  readonly alone: string;
  /** With another run beside it. */
  readonly pair: string;
}

/** The latency of all links in milliseconds. It is so long that almost everything is in flight. */
const fastest = 40;
const slowest = 60;
/** A write is forwarded, proposed and acknowledged. After three hops, traffic is steady. */
const ramp = 3 * slowest * 1000;
/** The page needs many seconds to tell this part of the run, in microseconds. */
const steady = 20_000;

export async function linksTo(traffic: Traffic): Promise<TrafficLinks> {
  const [first, second] = [1, 2].map((seed) => steadyRun(traffic, seed));
  if (first === undefined || second === undefined) throw new Error('two runs were made');
  return { alone: await linkTo(first), pair: await linkTo(first, second) };
}

export async function linkTo(run: MadeRun, beside: MadeRun | null = null): Promise<string> {
  const made = await linkOf(savedRunOf(run, { scenarios: [] }, beside), '');
  if (!made.ok) throw new Error(`a link to the traffic: ${made.problem.id}`);
  return made.link;
}

function steadyRun({ servers, messages }: Traffic, seed: number): MadeRun {
  const perWrite = 3 * (servers - 1) + 1;
  const every = Math.round((perWrite * (fastest + slowest) * 500) / messages);
  const writes = Array.from({ length: Math.ceil((ramp + steady) / every) }, (_, i) => [
    `S${(i % servers) + 1} create /n${i} "x"`,
    `run ${every}us`,
  ]);
  const setup = `---\nservers: ${servers}\nseed: ${seed}\ntiming: {latency: ${fastest}ms..${slowest}ms}\n---\n`;
  const text = `${setup}run settled\n${writes.flat().join('\n')}`;
  const read = readScript({ file: 'traffic', text }, [entry]);
  if (!read.ok) throw new Error('the traffic is a scenario');
  const { trace } = perform(read.script);
  const playhead = instant(endOf(trace) - steady);
  return { ...madeRunOf(trace, entry, 'traffic'), playhead, step: stepAt(trace, playhead) };
}
