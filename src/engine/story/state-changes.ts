import {
  type Arrow,
  type Diagram,
  type Drawing,
  deathIn,
  down,
  keyOf,
  type StateChange,
  startIn,
} from '../contract/diagram';
import { movesIn } from '../kernel/chart-moves';
import type { ProcessId } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import { actorOf } from '../kernel/run';
import type { Step, Trace } from '../kernel/trace';
import { isRunning, processOf, type World } from '../kernel/world';

export interface TokenMove extends StateChange {
  readonly step: number;
  readonly process: ProcessId;
  readonly diagram: string;
}

interface Happened {
  readonly step: Step<ProtocolTypes>;
  readonly before: World<ProtocolTypes>;
  readonly after: World<ProtocolTypes>;
}

export function stateAt(world: World<ProtocolTypes>, diagram: Diagram, id: ProcessId): string {
  const process = world.processes.find((each) => each.id === id);
  return process !== undefined && isRunning(process) ? diagram.stateOf(process.state) : down;
}

/** The state in which the page draws a process. */
export function shownStateAt(world: World<ProtocolTypes>, diagram: Diagram, id: ProcessId): string {
  const process = processOf(world, id);
  return (process && diagram.shownState?.(process, world)) ?? stateAt(world, diagram, id);
}

/** How the process of a step has changed its state in each of its diagrams, in order. */
export function stateChanges(
  trace: Trace<ProtocolTypes>,
  diagrams: readonly Diagram[],
  { step, before, after }: Happened,
): readonly TokenMove[] {
  const process = actorOf(step);
  if (process === null) return [];
  const moves = movesIn(trace, before, step).filter(({ from, target }) => from === null || target !== null);
  return diagrams.flatMap((diagram) => {
    if (!diagram.processes.includes(process)) return [];
    const changes = moves
      .filter(({ chart }) => chart === diagram.chart)
      .map(({ from, to, event, guard }) => (from === null ? startIn(to) : { from, to, event, guard }));
    const last = changes.at(-1)?.to ?? stateAt(before, diagram, process);
    if (last !== down && stateAt(after, diagram, process) === down) changes.push(deathIn(last));
    return changes.map((change) => ({ ...change, step: step.index, process, diagram: diagram.name }));
  });
}

/** The arrow of a change, and its cause. Null if the change stays inside of a drawn state. */
export function arrowFor(
  { arrows }: Drawing,
  change: StateChange,
): { readonly arrow: Arrow; readonly cause: string } | null {
  const key = keyOf(change);
  for (const arrow of arrows) {
    const cause = arrow.causes.get(key);
    if (cause !== undefined) return { arrow, cause };
  }
  return null;
}
