import type { AnyStateMachine, AnyStateNode } from 'xstate';
import { deathIn, down, type StateChange, startIn } from '../../../engine/contract/diagram';
import { enteredPath, guardName, nodesIn, pathOfNode, transitionsOf } from './state-nodes';

/** For the folders that draw or list the states of a machine, and do not import XState. */
export type { AnyStateMachine };

/** A change, with the state that defines it and the state that it names. Those can be outer states. */
export interface ChartTransition extends StateChange {
  readonly source: string;
  readonly target: string;
}

export interface ReadChart {
  /** All states by their paths. The path of the whole chart is empty. */
  readonly states: ReadonlyMap<string, AnyStateNode>;
  readonly innermost: readonly string[];
  readonly transitions: readonly ChartTransition[];
}

/** Lists the states of a machine, and all ways from one innermost state to another. That includes its start and its death. */
export function readChart({ root }: AnyStateMachine): ReadChart {
  const nodes = nodesIn(root);
  const innermost = nodes.filter(({ type }) => type === 'atomic').map(pathOfNode);
  const defined = nodes.flatMap(transitionsOf).flatMap((transition) => {
    const node = transition.target?.[0];
    if (node === undefined) return [];
    const [source, target, to] = [pathOfNode(transition.source), pathOfNode(node), enteredPath(node)];
    const inside = innermost.filter((path) => isWithin(path, source));
    return inside.map((from) => ({
      from,
      to,
      event: transition.eventType,
      guard: guardName(transition),
      source,
      target,
    }));
  });
  const start = { ...startIn(enteredPath(root)), source: down, target: root.initial.target[0]?.key ?? '' };
  const deaths = innermost.map((from) => ({ ...deathIn(from), source: '', target: down }));
  const states = new Map(nodes.map((node) => [pathOfNode(node), node]));
  return { states, innermost, transitions: [start, ...defined, ...deaths] };
}

export const isWithin = (path: string, outer: string): boolean => outer === '' || `${path}.`.startsWith(`${outer}.`);
export const parentOf = (path: string): string => path.split('.').slice(0, -1).join('.');
