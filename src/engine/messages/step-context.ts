import type { StepContext } from '../contract/annotator';
import type { ProtocolTypes } from '../kernel/protocol';
import { actorOf, frameInterval, repeatStep, worldAfter, worldAt } from '../kernel/run';
import type { Step, Trace } from '../kernel/trace';
import { at, slice } from '../kernel/vector';
import type { World } from '../kernel/world';
import { cachedStep } from '../kernel/world-cache';
import { findOrAdd } from './recent';

/** The world after a step. */
export type Worlds<P extends ProtocolTypes> = (index: number) => World<P>;

/** If it is asked in the order of the steps, it replays each at most once. */
export function worldsOf<P extends ProtocolTypes>(trace: Trace<P>): Worlds<P> {
  let known = -1;
  let world = worldAt(trace, known);
  let previous = world;
  return (index) => {
    if (index < 0 || trace.derivedWorld) return worldAt(trace, index);
    if (index === known - 1) return previous;
    const stored = index - (index % frameInterval) - 1;
    if (index < known || stored > known) [known, world] = [stored, worldAt(trace, stored)];
    for (const step of slice(trace.steps, known + 1, index + 1))
      [previous, world] = [world, worldAfter(trace, world, step)];
    known = index;
    return world;
  };
}

/** For steps that are only roughly in order. It keeps the worlds of its last few replays. */
export function nearbyWorldsOf<P extends ProtocolTypes>(trace: Trace<P>): Worlds<P> {
  const replays: { readonly first: number; readonly worlds: World<P>[] }[] = [];
  return (index) => {
    const wanted = at(trace.steps, index);
    if (!wanted || trace.derivedWorld || cachedStep(trace.setup, wanted)) return worldAt(trace, index);
    const first = index - (index % frameInterval);
    const { worlds } = findOrAdd(
      replays,
      (replay) => replay.first === first,
      () => ({ first, worlds: [] }),
    );
    for (const step of slice(trace.steps, first + worlds.length, index + 1))
      worlds.push(repeatStep(trace, worlds.at(-1) ?? worldAt(trace, first - 1), step));
    return worlds[index - first] ?? worldAt(trace, index);
  };
}

/** What an annotator gets for each step. Null if no process runs in it. */
export function contextsOf<P extends ProtocolTypes>(
  trace: Trace<P>,
  worlds: Worlds<P> = worldsOf(trace),
): (step: Step<P>) => StepContext<P> | null {
  return (step) => {
    const { occurrence, verdict, index } = step;
    const process = actorOf(step);
    if (process === null || verdict === 'lost') return null;
    if (occurrence.type === 'act' && occurrence.act.type !== 'start' && occurrence.act.type !== 'request') return null;
    return { trace, step, process, before: () => worlds(index - 1), after: () => worlds(index) };
  };
}
