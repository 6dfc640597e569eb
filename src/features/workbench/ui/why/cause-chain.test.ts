import { expect, it } from 'vitest';
import { instant, processId, stepIndex } from '../../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../../engine/kernel/protocol';
import type { Step } from '../../../../engine/kernel/trace';
import { vectorOf } from '../../../../engine/kernel/vector';
import { causesOf } from './cause-chain';

const stepAfter = (cause: number | null, index: number): Step<ProtocolTypes> => ({
  ...{ index: stepIndex(index), at: instant(index), effects: [], verdict: 'handled' },
  cause: cause === null ? null : stepIndex(cause),
  occurrence: { type: 'boot', process: processId(1) },
});
/** Step 0 and the act in step 3 have no cause. 0 causes 1 and 2, 1 causes 4, 4 causes 5, and 3 causes 6. */
const steps = vectorOf([null, 0, 0, null, 1, 4, 3].map(stepAfter));
const indices = (found: readonly Step<ProtocolTypes>[]): readonly number[] => found.map(({ index }) => index);

it('causes go back to the first cause: an act or the start of a process', () => {
  expect(indices(causesOf(steps, stepIndex(5)))).toEqual([4, 1, 0]);
  expect(indices(causesOf(steps, stepIndex(6)))).toEqual([3]);
  expect(causesOf(steps, stepIndex(3))).toEqual([]);
});
