import type { Work } from '../runs/crash-points/work';

/** Does the work without pauses. */
export function finish<T>(work: Work<T>): T {
  let part = work.next();
  while (!part.done) part = work.next();
  return part.value;
}
