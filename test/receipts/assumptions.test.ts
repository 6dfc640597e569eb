import { expect, it } from 'vitest';
import { isOutsideAssumptions } from '../../src/engine/kernel/assumptions';
import { rewind } from '../../src/engine/kernel/run';
import { toArray } from '../../src/engine/kernel/vector';
import { runOf } from './runs';

const raft = 'protocol: raft; servers: 3';

it('keeps a run with crashes, cuts and restarts inside the assumptions', () => {
  expect(isOutsideAssumptions(runOf(raft, 'crash S1; die S2; isolate S3; start S1').trace)).toBe(false);
});

it.each(['wipe S1', 'forget S1 vote', 'start S1 with voters S1'])('leaves the assumptions for good with %s', (act) => {
  const { trace } = runOf(raft, `crash S1; ${act}; run 1s; crash S2`);
  const { step } = toArray(trace.interventions).at(-2);
  const versions = [rewind(trace, step - 1), rewind(trace, step), trace];
  expect(versions.map(isOutsideAssumptions)).toEqual([false, true, true]);
});
