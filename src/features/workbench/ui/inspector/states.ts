import type { ChartNode } from '../../../../engine/kernel/describe';

/** The innermost states of a chart or of a state, in the order of the definition. */
export const innerStates = ({ children }: ChartNode): readonly ChartNode[] =>
  children.flatMap((child) => (child.children.length === 0 ? [child] : innerStates(child)));

/** The transitions from one state to another, with the events or else the guards that cause them. */
export interface Exit {
  /** The state as the machine names it, which may contain others. */
  readonly name: string;
  /** The innermost state that it enters. */
  readonly to: ChartNode;
  readonly causes: readonly string[];
}

/** Where a process can go from a state, also by the transitions of the states around it. */
export function exitsOf(chart: ChartNode, path: readonly string[]): readonly Exit[] {
  const exits = new Map<string, { readonly to: ChartNode; readonly causes: Set<string> }>();
  for (let depth = path.length; depth >= 0; depth--) {
    for (const { event, guard, target } of nodeAt(chart, path.slice(0, depth))?.transitions ?? []) {
      const name = target === null ? [] : targetPath(target, path.slice(0, depth));
      const to = target === null ? null : entered(chart, name);
      // A transition of an outer state can lead back to this one.
      if (to === null || (depth < path.length && to.path === path.join('.'))) continue;
      const exit = exits.get(name.join('.')) ?? { to, causes: new Set() };
      exits.set(name.join('.'), exit);
      exit.causes.add(event || (guard ?? ''));
    }
  }
  return [...exits].map(([name, { to, causes }]) => ({ name: name.replace(/.*\./, ''), to, causes: [...causes] }));
}

export const nodeAt = (chart: ChartNode, path: readonly string[]): ChartNode | null =>
  path.reduce<ChartNode | null>((node, key) => node?.children.find((child) => child.key === key) ?? null, chart);

/** A machine names a sibling by its key, a child by its key after a dot, and an outermost state by its key after a hash. */
const targetPath = (target: string, source: readonly string[]): readonly string[] =>
  target.startsWith('#')
    ? [target.slice(1)]
    : target.startsWith('.')
      ? [...source, ...target.slice(1).split('.')]
      : [...source.slice(0, -1), ...target.split('.')];

/** A state that contains others begins with its initial one. */
function entered(chart: ChartNode, path: readonly string[]): ChartNode | null {
  const node = nodeAt(chart, path);
  return node?.initial == null ? node : entered(chart, [...path, node.initial]);
}
