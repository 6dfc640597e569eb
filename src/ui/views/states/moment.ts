import type { Diagram } from '../../../engine/contract/diagram';
import type { Era } from '../../../engine/contract/story';
import type { ProcessId, StepIndex } from '../../../engine/kernel/ids';
import { worldAfter } from '../../../engine/kernel/run';
import { at, lowerBound, slice } from '../../../engine/kernel/vector';
import { nameIn } from '../../../engine/kernel/world';
import type { AnyTrace, AnyWorld } from '../../../engine/runs/any-trace';
import { worldOf } from '../../../engine/runs/selectors';
import { instantOf } from '../../../engine/runs/timeline';
import { arrowFor, shownStateAt, stateAt, stateChanges, type TokenMove } from '../../../engine/story/state-changes';
import type { Telling } from '../../../engine/story/telling';

/** Where the processes are after a step, and how they came there. */
export interface Moment {
  readonly tokens: readonly Token[];
  /** The moves after the beginning of the previous sentence. So a move stays lit for at least one whole sentence. */
  readonly moves: readonly TokenMove[];
}

export interface Token {
  readonly process: ProcessId;
  readonly diagram: string;
  readonly name: string;
  /** The innermost state of its chart. */
  readonly state: string;
  readonly era: Era;
  readonly colour?: number | undefined;
  readonly leads: boolean;
}

/** A sentence can last for any number of steps. A jump replays at most these. */
const mostSteps = 600;

export function momentOf(
  trace: AnyTrace,
  step: StepIndex,
  { scenes, lanes }: Telling,
  diagrams: readonly Diagram[],
): Moment {
  const [world, now] = [worldOf(trace, step), instantOf(trace, step)];
  const tokens = diagrams.flatMap((diagram) =>
    diagram.processes.map((process): Token => {
      const spans = lanes[world.processes.findIndex(({ id }) => id === process)]?.spans;
      const place = spans && at(spans, lowerBound(spans, (span) => span.at > now) - 1)?.place;
      return {
        process,
        diagram: diagram.name,
        name: nameIn(world, process),
        state: shownStateAt(world, diagram, process),
        era: place?.era ?? 'none',
        colour: place?.colour,
        leads: place?.role === 'leads',
      };
    }),
  );
  const previous = at(scenes, lowerBound(scenes, (scene) => scene.step > step) - 2)?.step ?? -1;
  const moves = movesBetween(trace, diagrams, [Math.max(previous, step - mostSteps) + 1, step]);
  // Their moves belong to an earlier transaction.
  const reset = diagrams.flatMap((each) =>
    each.processes.filter((id) => shownStateAt(world, each, id) !== stateAt(world, each, id)),
  );
  return { tokens, moves: moves.filter(({ process }) => !reset.includes(process)) };
}

/** The diagram of the last move. Of a process with several roles, the first that has moved in that step. */
export const movedLast = ({ moves }: Moment): string | undefined =>
  moves.find(({ step }) => step === moves.at(-1)?.step)?.diagram;

/** The moves along an arrow, by step. Versions of a trace share their steps. */
const known = new WeakMap<object, readonly TokenMove[]>();

function movesBetween(
  trace: AnyTrace,
  diagrams: readonly Diagram[],
  [first, last]: readonly [number, number],
): readonly TokenMove[] {
  const hasArrow = (move: TokenMove): boolean =>
    diagrams.some(({ name, drawings }) => name === move.diagram && drawings.some((each) => arrowFor(each, move)));
  const moves: TokenMove[] = [];
  let after: AnyWorld | null = null;
  for (const step of slice(trace.steps, first, last + 1)) {
    let own = known.get(step);
    if (own === undefined) {
      const before: AnyWorld = after ?? worldOf(trace, (step.index - 1) as StepIndex);
      after = step.index === last ? worldOf(trace, step.index) : worldAfter(trace, before, step);
      own = stateChanges(trace, diagrams, { step, before, after }).filter(hasArrow);
      known.set(step, own);
    } else after = null;
    moves.push(...own);
  }
  return moves;
}
