import type { Model } from '../contract/model';
import { check, type Finding, type Question } from './check';
import type { Limits, Searching } from './search';

/** Short searches, each with its bound on detours. Null is that of the question. */
const probes = [
  { detours: null, states: 5000, walks: 0 },
  { detours: 0, states: 30_000, walks: 0 },
  { detours: 1, states: 30_000, walks: 0 },
  { detours: null, states: 100, walks: 3000 },
  { detours: 2, states: 300_000, walks: 0 },
] as const;

/**
 * `check` for goals that the user has typed. A cluster from a slide has five or seven servers, where trying every order gets only a few
 * moves deep. So narrow searches and random runs come first. Only a search of the whole question says “never”.
 */
export function* reach(model: Model, question: Question, limits: Limits): Searching<Finding> {
  for (const { detours, states, walks } of question.bounds.detours === null ? probes : []) {
    const small = { ...limits, states: Math.min(states, limits.states), walks: Math.min(walks, limits.walks) };
    const searching = check(model, { ...question, bounds: { ...question.bounds, detours } }, small);
    let part = searching.next();
    for (; part.done !== true; part = searching.next()) {
      // The limit of a probe is not that of the caller, and the depth of a narrow one proves nothing.
      const progress = { ...part.value, stoppedBy: null, depth: detours === null ? part.value.depth : 0 };
      if (yield progress) return { ...progress, type: 'stopped', stoppedBy: 'time', exceeded: [], isReduced: false };
    }
    const finding = part.value;
    if (finding.type === 'never' && detours === null) return finding;
    if (finding.type === 'found' && finding.run !== null)
      return detours === null ? finding : { ...finding, isNarrowed: true };
  }
  return yield* check(model, question, limits);
}
