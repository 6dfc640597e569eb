import { expect, it } from 'vitest';
import { instant, milliseconds } from '../../engine/kernel/ids';
import { advanceTo, begin } from '../../engine/kernel/run';
import { plainDialect } from './plain';

const protocol = {
  id: 'alarm',
  channels: {},
  rules: [],
  milestones: [],
  auditor: { invariants: [], begin: () => null, observe: (ghost) => [ghost, []] },
  boot: () => [{}, [{ type: 'startTimer', timer: 'ring', between: [milliseconds(50), milliseconds(50)] }]],
  step: (state) => [state, []],
  emptyStable: () => null,
};

it.each([
  { endlessTimers: [], ms: 40, isSettled: false },
  { endlessTimers: [], ms: 100, isSettled: true },
  { endlessTimers: ['ring'], ms: 40, isSettled: true },
])('a plain protocol waits for each timer that is not endless: %j', ({ endlessTimers, ms, isSettled }) => {
  const processes = [{ id: 1, name: 'A', kind: 'clock', stable: null }];
  const dialect = plainDialect({ protocol: 'alarm', processes, config: null }, { requests: [] }, endlessTimers);
  const trace = advanceTo(begin(protocol, dialect.readSetup({}).value), instant(milliseconds(ms)));
  expect(dialect.isSettled(trace)).toBe(isSettled);
});
