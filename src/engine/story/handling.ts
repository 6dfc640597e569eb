import type { Handling } from '../contract/algorithm';
import { movesIn } from '../kernel/chart-moves';
import { requestId } from '../kernel/ids';
import type { ProcessEvent, ProtocolTypes } from '../kernel/protocol';
import { actorOf, repeatStep, worldAfter, worldAt } from '../kernel/run';
import type { Step, Trace } from '../kernel/trace';
import { slice } from '../kernel/vector';
import { isRunning, positionOf, type World } from '../kernel/world';

/** The steps from `first` on, as their processes see them. Null for a step that runs no code, such as a crash or a lost message. */
export function* handlingsFrom<P extends ProtocolTypes>(
  trace: Trace<P>,
  first: number,
): Generator<readonly [Step<P>, Handling<P> | null]> {
  let before = worldAt(trace, first - 1);
  for (const step of slice(trace.steps, first)) {
    // Lines compare the objects of both worlds. The last world of a trace shares none with a replayed one.
    const after = (step.index === trace.steps.length - 1 ? repeatStep : worldAfter)(trace, before, step);
    yield [step, handlingOf(trace, step, before, after)];
    before = after;
  }
}

function handlingOf<P extends ProtocolTypes>(
  trace: Trace<P>,
  step: Step<P>,
  earlier: World<P>,
  later: World<P>,
): Handling<P> | null {
  const self = actorOf(step);
  const event = eventOf(step, earlier);
  if (self === null || event === undefined) return null;
  const [was, is] = [earlier, later].map((world) => world.processes[positionOf(world, self)]);
  // A process can exit in its step.
  const after = isRunning(is) ? is : is?.earlier;
  const before = event === null ? after : was;
  if (!after || before?.status !== 'up') return null;
  const { protocol, setup } = trace;
  const { at, effects } = step;
  let known: ReturnType<Handling<P>['moves']> | undefined;
  const moves: Handling<P>['moves'] = () => (known ??= movesIn(trace, earlier, step));
  return {
    protocol,
    setup,
    self,
    kind: after.kind,
    at,
    event,
    before: before.state,
    after: after.state,
    effects,
    moves,
  };
}

/** Null for a start, and undefined if no process gets anything. */
function eventOf<P extends ProtocolTypes>(
  { occurrence, at }: Step<P>,
  { requests }: World<P>,
): ProcessEvent<P> | null | undefined {
  if (occurrence.type === 'event') return occurrence.event;
  if (occurrence.type === 'boot') return null;
  if (occurrence.type === 'lost') return undefined;
  const { act } = occurrence;
  if (act.type === 'request') return { kind: 'request', id: requestId(requests.length), request: act.request, at };
  return act.type === 'start' ? null : undefined;
}
