import { expect, it } from 'vitest';
import { processId } from '../../../engine/kernel/ids';
import { isQuorum, type Quorums } from './quorums';

const cases: readonly (readonly [acceptors: number, Quorums])[] = [
  [3, { type: 'majority' }],
  [4, { type: 'majority' }],
  [5, { type: 'sizes', promise: 4, accept: 2 }],
  [4, { type: 'grid', columns: 2 }],
  [6, { type: 'grid', columns: 3 }],
  [6, { type: 'grid', columns: 2 }],
];

it.each(cases)('every quorum of %i acceptors that promises meets every quorum that accepts (%j)', (count, quorums) => {
  const acceptors = Array.from({ length: count }, (_, i) => processId(i + 1));
  const sets = Array.from({ length: 2 ** count }, (_, bits) => acceptors.filter((_, i) => (bits >> i) % 2 === 1));
  const promising = sets.filter((set) => isQuorum(quorums, acceptors, 'promise', set));
  const accepting = sets.filter((set) => isQuorum(quorums, acceptors, 'accept', set));
  const apart = promising.flatMap((one) => accepting.filter((other) => !other.some((id) => one.includes(id))));
  expect([promising, accepting]).not.toContainEqual([]);
  expect(apart).toEqual([]);
});
