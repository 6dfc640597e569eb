import { replaced } from '../../engine/kernel/exact-lists';
import type { Auditor, Facts, ProtocolTypes, Violation } from '../../engine/kernel/protocol';
import type { Referee, Remembered, Report, Seen } from '../../engine/kernel/referee';
import { actorOf } from '../../engine/kernel/run';
import { isRunning, type Process, positionOf, type World } from '../../engine/kernel/world';

/** Runs a referee after every step of a run. */
export const auditorOf = <P extends ProtocolTypes, M, S, D>(referee: Referee<P, M, S, D>): Auditor<P> => ({
  referee,
  invariants: referee.invariants,
  begin: ({ processes }): Remembered => ({
    memories: processes.map(({ disk }) => referee.first(disk.stable)),
    broken: [],
  }),
  observe(known, before, after, step) {
    const ghost = known as Remembered;
    const id = actorOf(step);
    const position = id === null ? -1 : positionOf(after, id);
    const then = before.processes[position];
    const now = after.processes[position];
    if (then === undefined || now === undefined) return [ghost, none];
    const { occurrence, effects } = step;
    const event = occurrence.type === 'event' && occurrence.event.kind !== 'request' ? occurrence.event : null;
    const was = ghost.memories[position] as M;
    const [memory, deed] = referee.remember(was, { before: seen(then), after: seen(now), event, effects });
    const next =
      memory === was ? ghost : { memories: replaced(ghost.memories, position, memory), broken: ghost.broken };
    return deed === null ? [next, none] : judged(referee, next, deed, after, position);
  },
});

/** Judges the deed of the process at this position. */
const judged = <P extends ProtocolTypes, M, S, D>(
  referee: Referee<P, M, S, D>,
  ghost: Remembered,
  deed: D,
  { processes, setup, requests }: World<P>,
  position: number,
): ReturnType<Auditor<P>['observe']> =>
  audited(ghost, (report) => {
    const sights = processes.map((process, i) => referee.see(seen(process), ghost.memories[i] as M));
    referee.judge(deed, { own: sights[position] as S, sights, setup, requests }, report);
    return ghost;
  });

const seen = <P extends ProtocolTypes>(process: Process<P>): Seen<P> => ({
  id: process.id,
  state: isRunning(process) ? process.state : null,
  disk: process.disk.stable,
});

/** Adds these facts to every report. */
export const withFacts =
  (report: Report, own: Facts): Report =>
  (invariant, facts) =>
    report(invariant, { ...own, ...facts });

/** Runs the checks of a step. `check` returns the new ghost. Each invariant is reported only once in a run. */
export function audited<G extends Pick<Remembered, 'broken'>>(
  ghost: G,
  check: (report: Report) => G,
): readonly [ghost: G, violations: readonly Violation[]] {
  const found: Violation[] = [];
  const next = check((invariant, facts) => {
    if (!ghost.broken.includes(invariant) && !found.some((each) => each.invariant === invariant))
      found.push({ invariant, facts });
  });
  if (found.length === 0) return [next, none];
  return [{ ...next, broken: [...next.broken, ...found.map(({ invariant }) => invariant)] }, found];
}
const none: readonly Violation[] = [];
