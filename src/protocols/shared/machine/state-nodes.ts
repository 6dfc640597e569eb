import type { AnyStateNode, AnyTransitionDefinition } from 'xstate';

/** XState writes `looking.gathering` as `{ looking: 'gathering' }`. */
export function pathOfValue(value: unknown): string {
  if (typeof value === 'string') return value;
  const [key, inner] = Object.entries(value as object)[0] ?? [];
  return `${key}.${pathOfValue(inner)}`;
}

/** The path of the root is empty. */
export const pathOfNode = ({ path }: AnyStateNode): string => path.join('.');

/** The states that a transition to `node` enters: the node itself, its initial state, and so on inwards. */
export const enteredWith = (node: AnyStateNode): readonly AnyStateNode[] => [
  node,
  ...node.initial.target.flatMap(enteredWith),
];

/** The path of the innermost of those. */
export const enteredPath = (node: AnyStateNode): string => pathOfNode(enteredWith(node).at(-1) ?? node);

/** A state and all states inside of it. */
export const nodesIn = (node: AnyStateNode): readonly AnyStateNode[] => [
  node,
  ...Object.values(node.states).flatMap(nodesIn),
];

/** The transitions that a state defines, with the eventless ones last. */
export const transitionsOf = ({ transitions, always = [] }: AnyStateNode): readonly AnyTransitionDefinition[] =>
  [...transitions.values(), always].flat();

export const guardName = ({ guard }: AnyTransitionDefinition): string | null =>
  typeof guard === 'string' ? guard : null;
