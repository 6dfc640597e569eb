import { extend, intervene, rewind } from '../../kernel/run';
import type { Sentence } from '../../kernel/sentence';
import { last, toArray } from '../../kernel/vector';
import type { AnyTrace } from '../../runs/any-trace';
import { standingOf } from '../../story/standing';
import { tell } from '../../story/telling';
import { isObserved, type ReportedRun } from './reported-run';

/** Whether a run ends with the same sentence if it has only its requests from the step `first` on. False if that is unknown. */
export function endsAlikeWithout(run: ReportedRun, first: number, outcome: Sentence): boolean {
  const { trace, entry } = run;
  if (isObserved(run) || trace.setup.code !== undefined) return false;
  const fork = withOnlyRequests(trace, first);
  if (fork === null) return false;
  const ending = standingOf(fork, entry.story) ?? last(tell(fork, entry.story).scenes)?.claim.says;
  return JSON.stringify(ending) === JSON.stringify(outcome);
}

/** A healthy cluster can have far more steps than one that waits. */
const mostExtraSteps = 2000;

/** Null if it takes too many steps, or if a request is not possible. */
function withOnlyRequests(trace: AnyTrace, first: number): AnyTrace | null {
  const requests = toArray(trace.interventions).filter(({ act, step }) => step >= first && act.type === 'request');
  let fork = rewind(trace, first - 1);
  for (const { at, act } of [...requests, { at: trace.head.world.now, act: null }]) {
    for (let next = extend(fork, at); next !== null; next = extend(fork, at)) {
      if (next.steps.length > trace.steps.length + mostExtraSteps) return null;
      fork = next;
    }
    const done = act && intervene(fork, act, at);
    if (done?.ok === false) return null;
    fork = done?.trace ?? fork;
  }
  return fork;
}
