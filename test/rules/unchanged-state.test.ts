import { beforeEach, expect, it } from 'vitest';
import { provideSandbox } from '../../src/engine/kernel/decision';
import { last } from '../../src/engine/kernel/vector';
import { candidateOf, played, sandbox } from './fixture';

beforeEach(() => provideSandbox(sandbox));

// A call is an effect, so one more call would change the traces that users have saved.
it.each([
  ['raft', 'winsElection', ['run 1ms', 'crash S2', 'crash S3', 'run 1s', 'S1 set x 1'], { servers: 3 }],
  ['two-phase-commit', 'decide', ['run 1ms', 'crash P2', 'C transfer 5', 'run 10ms', 'C read'], {}],
])('a process of %s does not call %s again after an event that changes nothing', (protocol, rule, lines, fields) => {
  const { trace } = played({ protocol, ...fields, code: { [rule]: candidateOf(rule).code.source } }, lines);
  const types = last(trace.steps).effects.map(({ type }) => type);
  expect(types).toContain('reply');
  expect(types).not.toContain('call');
});
