import { expect, it } from 'vitest';
import { perform } from '../../../engine/scenario/play';
import { scriptOf } from '../../shared/test/script';
import { multiPaxosEntry } from '../entries';

it('servers that believe in different values break “All servers have the same log”, even if both were chosen', () => {
  const { failedExpectations } = perform(
    scriptOf(
      `---
protocol: multi-paxos
servers: 5
---
run until leads
run settled
S5 propose a
run settled
isolate S5
wipe S1 S2 S3 S4
start S1 S2 S3 S4
run until leads
run 100ms
S3 propose b
run 100ms
expect S5 slot 1 a
expect S3 slot 1 b
expect invariant one-value-a-slot broken
expect invariant same-log broken
`,
      [multiPaxosEntry],
    ),
  );
  expect(failedExpectations).toEqual([]);
});
