import { expect, it } from 'vitest';
import { toArray } from '../../../engine/kernel/vector';
import { played } from './played';

function milestonesWith(disk) {
  const { milestones } = played(`---\nprotocol: raft\nservers: 1\ntiming: {disk: ${disk}}\n---\nrun 5s`);
  return toArray(milestones).map(({ milestone }) => milestone);
}

it('a single server never leads if its disk is slower than its election timeout', () => {
  // Each write ends in a later term. The vote that it has saved is for an older one.
  const slow = milestonesWith('400ms');
  expect(slow).toContain('campaigned');
  expect(slow).not.toContain('leaderElected');
  expect(milestonesWith('100ms')).toContain('leaderElected');
});
