import { oncePer } from '../kernel/once-per';

/** A computation that pauses often, so that its caller can let the page paint. */
export type Work<T> = Generator<void, T>;

/** Does work in parts without a pause. */
export function finish<T>(work: Iterator<unknown, T>): T {
  for (;;) {
    const { done, value } = work.next();
    if (done) return value;
  }
}

const resultsOf = oncePer((_: object) => new Map<string, unknown>());

/** Does the work once for each owner and name. If two callers overlap, both get the result of the faster one. */
export function* cached<T>(owner: object, name: string, work: Work<T>): Work<T> {
  const results = resultsOf(owner);
  if (!results.has(name)) {
    const result = yield* work;
    if (!results.has(name)) results.set(name, result);
  }
  return results.get(name) as T;
}
