import type { Bounds, Model } from '../contract/model';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Trace } from '../kernel/trace';
import { isRunning, type World } from '../kernel/world';

type Counts = Readonly<Record<string, number>>;

/** The highest value that each counter has in a running process. */
export function countsIn({ counters = {} }: Model, { processes }: World<ProtocolTypes>): Counts {
  const states = processes.filter(isRunning).map(({ state }) => state);
  return Object.fromEntries(Object.entries(counters).map(([name, { of }]) => [name, Math.max(0, ...states.map(of))]));
}

/** The highest value that each counter may get: what the start has, and the allowed growth. */
export function mostOf(model: Model, start: World<ProtocolTypes>, { growth }: Bounds): Counts {
  const most = Object.entries(countsIn(model, start)).map(([name, count]) => [
    name,
    count + (growth[name] ?? model.counters?.[name]?.usual ?? 0),
  ]);
  return Object.fromEntries(most);
}

/** Without one of its acts, a run can reach the same end in a later term or ballot. Then it has left its bounds. */
export function isWithin(
  world: World<ProtocolTypes>,
  { model, start, bounds }: { readonly model: Model; readonly start: Trace<ProtocolTypes>; readonly bounds: Bounds },
): boolean {
  const most = mostOf(model, start.head.world, bounds);
  return Object.entries(countsIn(model, world)).every(([name, count]) => count <= (most[name] ?? 0));
}
