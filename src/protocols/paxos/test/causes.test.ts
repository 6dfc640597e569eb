import { expect, it } from 'vitest';
import { causesIn } from '../../shared/test/causes';
import { multiPaxosEntry } from '../entries';

it.each(['x', 'y'])('a new leader names who has reported the newest vote, if an older one is for %s', (older) => {
  const scenario = `---
protocol: multi-paxos
timing: {latency: 1ms, disk: 1ms}
disks:
  S1: {promised: 2, accepted: {1: {ballot: 1, value: ${older}}}}
  S2: {promised: 2, accepted: {1: {ballot: 2, value: x}}}
---
run 1ms
crash S3
timer S1 silence in 0ms
run 30ms`;
  expect(causesIn(multiPaxosEntry, scenario)).toEqual(['finishes at S1: slot 1 → x (S2 had accepted x)']);
});
