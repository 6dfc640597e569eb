import { halfWidth } from '../../text/typed-signs';
import { historyLimits } from '../operation';
import { type Problem, problemAt } from './reading';

/** The methods of the queues, stacks, sets, counters and locks of textbooks. */
const methods =
  'enq|deq|enqueue|dequeue|offer|poll|peek|push|pop|add|insert|remove|contains|inc|incr|increment|dec|decr|decrement|getAndIncrement|fetchAndAdd|lock|unlock|acquire|release';

/** Such a word counts with a bracket after it, or as the first word in a bar or after a time span. */
const call = new RegExp(
  String.raw`\b(${methods})(?=\()|(?:\|[-=_ ]{0,80}|\d ?\.\.[\d.]{0,26}[ \t]{1,80})(?:\w{1,20}\.)?(${methods})\b`,
  'i',
);

/** The first call of an object that is no register, in these lines. No other spelling could make such a history readable. */
export function otherObjectIn(lines: readonly string[], numbers: readonly number[]): Problem | null {
  for (const line of numbers) {
    const found = call.exec(halfWidth((lines[line - 1] ?? '').slice(0, historyLimits.row)).replace(/#.*/, ''));
    if (found === null) continue;
    const method = found[1] ?? found[2] ?? '';
    const column = found.index + found[0].length - method.length + 1;
    return {
      ...problemAt({ line, column }, method, 'notation.otherObject', { method }),
      isWhole: true,
    };
  }
  return null;
}
