import { expect, it } from 'vitest';
import { processId } from '../../../engine/kernel/ids';
import { doMeet, isQuorum, type Phase, type Quorums } from '../model/quorums';

const allOf = (count: number) => Array.from({ length: count }, (_, i) => processId(i + 1));
const subsets = (ids: ReturnType<typeof allOf>) =>
  Array.from({ length: 2 ** ids.length }, (_, mask) => ids.filter((_, i) => mask & (2 ** i)));

const all: readonly (readonly [Quorums, number])[] = [1, 2, 3, 4, 5, 6, 7, 8, 9].flatMap((count) => [
  [{ type: 'majority' }, count] as const,
  ...[1, 2, 3].map((columns) => [{ type: 'grid', columns }, count] as const),
  [{ type: 'sizes', promise: 2, accept: 2 }, count] as const,
]);

it.each(all)('%j with %i acceptors are said to meet only if they do', (quorums, count) => {
  const acceptors = allOf(count);
  const those = (phase: Phase) => subsets(acceptors).filter((have) => isQuorum(quorums, acceptors, phase, have));
  const accepting = those('accept');
  const meet = those('promise').every((each) => accepting.every((other) => other.some((id) => each.includes(id))));
  expect(doMeet(quorums, acceptors)).toBe(meet);
});
