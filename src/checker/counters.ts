import type { Bounds, Model } from '../kernel/model';
import type { ProtocolTypes } from '../kernel/protocol';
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
