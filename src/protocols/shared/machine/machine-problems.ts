import type { AnyStateMachine, AnyStateNode } from 'xstate';
import { updateOf } from './implementations';
import { nodesIn, pathOfNode, transitionsOf } from './state-nodes';

/**
 * Everything in a machine that the simulator would silently get wrong. It has its own clock and starts no actors. A world stores
 * one active state and no history, and the views know actions and guards by their names. A remembered route has only actions
 * that change the context, so it would lose a `raise`, for example.
 */
export const machineProblems = (machine: AnyStateMachine): readonly string[] =>
  nodesIn(machine.root).flatMap((node) =>
    problemsOf(node, machine).map((problem) => `${pathOfNode(node) || 'root'}: ${problem}`),
  );

function problemsOf(node: AnyStateNode, { implementations }: AnyStateMachine): readonly string[] {
  const unsupported = [
    ...['after', 'invoke', 'onDone'].filter((field) => field in node.config),
    ...(node.type === 'atomic' || node.type === 'compound' ? [] : [`a ${node.type} state`]),
    ...(typeof node.config.initial === 'object' ? ['an initial transition'] : []),
  ];
  if (unsupported.length > 0) return unsupported.map((feature) => `${feature} is not supported`);
  const transitions = transitionsOf(node);
  const actions = [...node.entry, ...node.exit, ...transitions.flatMap((each) => each.actions)];
  const guards = transitions.flatMap(({ guard }) => guard ?? []);
  const foreign = actions.filter(
    (name) =>
      typeof name === 'string' &&
      Object.hasOwn(implementations.actions, name) &&
      updateOf(implementations.actions[name]) === undefined,
  );
  return [
    ...nameProblems('action', actions, implementations.actions),
    ...foreign.map((name) => `the action ${name} does not come from asActions`),
    ...nameProblems('guard', guards, implementations.guards),
  ];
}

function nameProblems(kind: 'action' | 'guard', names: readonly unknown[], known: object): readonly string[] {
  return names.flatMap((name) => {
    if (typeof name !== 'string') return `an inline ${kind} is not supported`;
    return Object.hasOwn(known, name) ? [] : `there is no ${kind} ${name}`;
  });
}
