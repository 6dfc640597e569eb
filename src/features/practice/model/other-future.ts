import { duration } from '../../../engine/kernel/ids';
import { between, type RandomState, seeded } from '../../../engine/kernel/random';
import { intervene, stepAt } from '../../../engine/kernel/run';
import { at, slice } from '../../../engine/kernel/vector';
import { isRunning, type Timer } from '../../../engine/kernel/world';
import type { AnyTrace } from '../../../engine/runs/any-trace';

/**
 * The same past, but chance decides differently from now on. That includes the random timers that are running, because the user
 * cannot see them. A question file tells the user about a timer that an act has set, but a shipped run might not.
 * An answer that differs in such a run cannot be predicted. The result is only for running on: it cannot be replayed.
 */
export function otherFuture(trace: AnyTrace, seed: number, areActsKnown = true): AnyTrace {
  let retimed = trace;
  for (const process of trace.head.world.processes)
    for (const [timer, running] of Object.entries(isRunning(process) ? process.timers : {})) {
      const after =
        areActsKnown && isSetByAct(trace, running)
          ? null
          : drawnAgain(trace, timer, running, seeded(seed, `${process.id} ${timer}`));
      const moved = after === null ? null : intervene(retimed, { type: 'timer', process: process.id, timer, after });
      if (moved?.ok) retimed = moved.trace;
    }
  const { world } = retimed.head;
  const anew = <T extends { readonly random: RandomState }>(part: T): T => ({
    ...part,
    random: seeded(seed, String(part.random)),
  });
  const reseeded = { ...world, processes: world.processes.map(anew), links: world.links.map((row) => row.map(anew)) };
  return { ...retimed, head: { ...retimed.head, world: reseeded } };
}

/** Another time that could be left of a timer. Null if its duration is not random. */
function drawnAgain(trace: AnyTrace, name: string, { startedAt }: Timer, random: RandomState) {
  const step = at(trace.steps, stepAt(trace, startedAt));
  const start = step?.effects.findLast((effect) => effect.type === 'startTimer' && effect.timer === name);
  if (step === undefined || start?.type !== 'startTimer' || start.between[0] === start.between[1]) return null;
  const [least, most] = start.between.map((span) => Math.max(1, startedAt + span - trace.head.world.now));
  return duration(between(random, least ?? 1, most ?? 1));
}

const isSetByAct = ({ interventions }: AnyTrace, { startedAt }: Timer): boolean =>
  [...slice(interventions)].some(({ act, at: when }) => act.type === 'timer' && when >= startedAt);
