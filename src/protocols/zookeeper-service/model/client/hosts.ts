import type { ProcessId } from '../../../../engine/kernel/ids';
import { advance, between, type RandomState, uniform } from '../../../../engine/kernel/random';

export function shuffled<T>(items: readonly T[], seed: RandomState): readonly T[] {
  let random = seed;
  const left = [...items];
  return items.flatMap(() => {
    random = advance(random);
    return left.splice(between(random, 0, left.length - 1), 1);
  });
}

interface Lists {
  readonly before: readonly ProcessId[];
  readonly after: readonly ProcessId[];
  readonly current: ProcessId | null;
}

/**
 * The order in which a client tries the servers of a new list. Null if it stays with its server. Each client draws by itself, and just
 * enough of them move to give every server the same share (StaticHostProvider.updateServerList, nextHostInReconfigMode).
 */
export function rebalanced({ before, after, current }: Lists, seed: RandomState): readonly ProcessId[] | null {
  const old = after.filter((host) => before.includes(host));
  const added = after.filter((host) => !before.includes(host));
  if (current !== null && after.includes(current) && uniform(seed) >= 1 - before.length / after.length) return null;
  const shareOfOld =
    after.length >= before.length
      ? 0
      : (old.length * (before.length - after.length)) / (after.length * (before.length - old.length));
  let random = seed;
  return after.flatMap(() => {
    random = advance(random);
    const takesOld = added.length === 0 || (old.length > 0 && uniform(random) < shareOfOld);
    return (takesOld ? old : added).splice(0, 1);
  });
}
