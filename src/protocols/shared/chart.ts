import type { ChartNode } from '../../engine/kernel/describe';

/** The parts of a machine's definition that a drawing shows. */
interface Definition {
  readonly meta?: unknown;
  readonly initial?: unknown;
  readonly states?: unknown;
  readonly on?: unknown;
  readonly always?: unknown;
}
type Wires = Wire | readonly Wire[];
interface Wire {
  readonly description?: unknown;
  readonly guard?: unknown;
  readonly target?: unknown;
}

/** The chart of a machine, read from its own definition. `without` names states that this kind of process never enters. */
export function drawChart(key: string, definition: Definition, without: readonly string[] = [], path = ''): ChartNode {
  const { meta, initial, always = [], on = {}, states = {} } = definition;
  const wires = Object.entries(on as Readonly<Record<string, Wires>>);
  const transitions = [...wires, ['', always as Wires] as const].flatMap(([event, wire]) =>
    [wire].flat().map(({ description, guard, target }) => ({
      ...{ event: textOr(description) ?? event, guard: textOr(guard), target: textOr(target) },
    })),
  );
  return {
    key,
    path,
    source: (meta as { readonly source: string } | undefined)?.source ?? null,
    initial: textOr(initial),
    children: Object.entries(states as Readonly<Record<string, Definition>>)
      .filter(([name]) => !without.includes(name))
      .map(([name, child]) => drawChart(name, child, without, path === '' ? name : `${path}.${name}`)),
    transitions: transitions.filter(
      ({ event, guard, target }) => `${event}${guard ?? ''}` !== '' && (target === null || !without.includes(target)),
    ),
  };
}

const textOr = (value: unknown): string | null => (typeof value === 'string' ? value : null);
