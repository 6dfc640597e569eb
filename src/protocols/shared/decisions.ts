import type { Call, Failure } from '../../engine/kernel/code';
import type { Decision } from '../../engine/kernel/decision';

const longestShown = 80;

export function invalid(kind: Failure['kind'], answer: unknown, expected = ''): { readonly failure: Failure } {
  const text = JSON.stringify(answer) ?? 'undefined';
  return { failure: { kind, expected, found: text.length > longestShown ? `${text.slice(0, longestShown)}…` : text } };
}

/** A decision with a fixed list of answers. */
export const choice = <I extends Call['input'], const A>(name: string, answers: readonly A[]): Decision<I, A> => ({
  name,
  read(given) {
    const answer = answers.find((each) => each === given);
    if (answer !== undefined) return { answer };
    return invalid('type', given, answers.map((each) => JSON.stringify(each)).join(' | '));
  },
});

/** What `log[i] && …`, `accepted && …` or `count && …` gives instead of false. */
export const standsForFalse = (answer: unknown): boolean => answer === undefined || answer === null || answer === 0;

/**
 * Every right function says yes to the input `plainYes`. One that has no value for that either has forgotten its `return`,
 * so its missing answers stay invalid.
 */
export const yesOrNo = (name: string, plainYes: Call['input']): Required<Decision<Call['input'], boolean>> => ({
  ...choice(name, [true, false]),
  coerce(answer, run) {
    if (!standsForFalse(answer)) return answer;
    const probe = run(JSON.stringify(plainYes));
    return 'answer' in probe && standsForFalse(probe.answer) ? answer : false;
  },
});
