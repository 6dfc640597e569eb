import { keyOf } from '../../src/engine/contract/diagram';
import type { ProtocolEntry } from '../../src/engine/contract/entry';
import type { AnyTrace } from '../../src/engine/runs/any-trace';
import { arrowFor, stateAt, stateChanges } from '../../src/engine/story/state-changes';
import { changes } from '../../src/engine/trace-formats/moments';
import { isWithin } from '../../src/protocols/shared/machine/read-chart';

/** Moves a token for each process by the reported changes alone. Each needs an arrow, and must end where the world has the process. */
export function problemsOfDiagrams(trace: AnyTrace, { portrait }: ProtocolEntry): readonly string[] {
  const diagrams = portrait.diagrams(trace.setup);
  const problems = new Set<string>();
  for (const { id, name } of trace.setup.processes)
    if (!diagrams.some(({ processes }) => processes.includes(id))) problems.add(`${name} has no diagram`);
  for (const happened of changes(trace)) {
    const moves = stateChanges(trace, diagrams, happened);
    for (const diagram of diagrams)
      for (const id of diagram.processes) {
        let state = stateAt(happened.before, diagram, id);
        for (const move of moves.filter((each) => each.process === id && each.diagram === diagram.name)) {
          if (move.from !== state) problems.add(`jumps from ${state} to ${move.from}`);
          if (!diagram.drawings.every((drawing) => shows(drawing, move))) problems.add(`no arrow: ${keyOf(move)}`);
          state = move.to;
        }
        const real = stateAt(happened.after, diagram, id);
        if (state !== real) problems.add(`jumps from ${state} to ${real}`);
      }
  }
  return [...problems];
}

function shows(drawing, move): boolean {
  const [from, to] = [drawing.shownAs.get(move.from), drawing.shownAs.get(move.to)];
  if (from === undefined || to === undefined) return false;
  const arrow = arrowFor(drawing, move)?.arrow;
  if (arrow === undefined) return isWithin(from, to);
  return (isWithin(from, arrow.from) || beginsAnew(from, arrow)) && isWithin(to, arrow.to);
}

const outcomes = ['committed', 'aborted', 'ended', 'completed', 'cancelled', 'applied', 'confirmed', 'refused'];

/** After the outcome of one transaction, the next is drawn from the first state. */
const beginsAnew = (from: string, arrow): boolean =>
  outcomes.includes(from) && ['idle', 'initial'].includes(arrow.from);
