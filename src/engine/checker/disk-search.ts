import type { Bounds, Model, Plan } from '../contract/model';
import type { ProtocolTypes } from '../kernel/protocol';
import { check, type Finding, type Question } from './check';
import { reach } from './reach';
import type { Limits, Searching } from './search';

type Any = ProtocolTypes;

/**
 * With a slow write, every order of messages is too much for most clusters. This plan has one fixed order, at most one of each
 * fault, and faults only at the moments at which a process may have promised too much. A goal keeps its requests.
 */
export function diskSearchPlan(model: Model, plan: Plan<Any>): Plan<Any> {
  const { bounds = {}, goal = null } = plan;
  // The longer runs of the model are useless unless the process can come back without its write.
  const diskSearch = (bounds.crashes && bounds.restarts ? model.diskSearch : undefined) ?? {};
  const faults = (['crashes', 'restarts', 'losses', 'copies', 'cuts'] as const).map((fault) => [
    fault,
    Math.min(1, bounds[fault] ?? 0),
  ]);
  return {
    ...plan,
    ...(goal === null && diskSearch.requests && { requests: diskSearch.requests }),
    isSettled: diskSearch.isSettled ?? plan.isSettled ?? false,
    bounds: {
      ...Object.fromEntries(faults),
      slowWrites: 1,
      faultsOnlyInWrites: true,
      detours: 0,
      growth: { ...bounds.growth, ...diskSearch.growth },
    },
  };
}

/** A counter that may not grow at all can hide the harm of a slow write. Without a heartbeat, nobody answers one too early. */
export function growthForSlowWrites({ diskSearch }: Model, growth: Bounds['growth']): Bounds['growth'] {
  const counts = Object.entries(growth).map(([name, count]) => [name, count || (diskSearch?.growth?.[name] ?? 0)]);
  return Object.fromEntries(counts);
}

export interface Findings {
  /** That of the second search if it has found something, and else that of the first. */
  readonly finding: Finding;
  /** Null if the second search has not run. */
  readonly second: Finding | null;
}

/** Most counterexamples need fewer situations. Those of the first search are better, because they are the shortest. */
const headStart = 100_000;
/** In a large cluster, the second search must leave time for the first. */
const mostOfSecond = 1_000_000;

/** Checks a question, and a second one that is much smaller. The second does not wait until a long first search has ended. */
export function* checkBoth(model: Model, first: Question, other: Question | null, limits: Limits): Searching<Findings> {
  const searching = (first.wanted ? reach : check)(model, first, limits);
  let part = searching.next();
  while (part.done !== true && part.value.states < headStart && part.value.stoppedBy === null)
    part = searching.next(yield part.value);
  const isFound = part.done === true && part.value.type === 'found';
  const isNeeded = other !== null && !isFound && part.value.stoppedBy !== 'time';
  const small = { ...limits, states: Math.min(limits.states, mostOfSecond), walks: 0 };
  const second = isNeeded ? yield* check(model, other, small) : null;
  if (second?.type === 'found') return { finding: second, second };
  // The caller says only once that the time is over.
  if (part.done !== true && second?.stoppedBy === 'time') part = searching.next(true);
  while (part.done !== true) part = searching.next(yield part.value);
  return { finding: part.value, second };
}
