import type { Sentence } from '../engine/kernel/sentence';

type Listener = (doing: Sentence) => void;

let listener: Listener | null = null;

/** A process has one terminal, so all commands report to one listener. */
export function followProgress(next: Listener | null): void {
  listener = next;
}

/** Says what the command is doing now. Call it only once standard input is read, because the user may be typing there. */
export function showProgress(id: string, values: Sentence['values'] = {}): void {
  listener?.({ id, values });
}

/** Does work that yields its share from 0 to 1. The text gets that share as `percent`. */
export function finishWithProgress<T>(id: string, work: Iterator<number, T>): T {
  for (let share = 0; ;) {
    showProgress(id, { percent: Math.floor(100 * share) });
    const { done, value } = work.next();
    if (done) return value;
    share = value;
  }
}
