import { expect, it } from 'vitest';
import { stepIndex } from '../../../engine/kernel/ids';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { currentTrace } from '../../../engine/runs/selectors';
import { entry, playerOf } from '../player-fixture';
import { hitBy } from './breakpoints';

it('a breakpoint replays each known step at most once while the run plays', () => {
  const known = currentTrace(playerOf('---\nservers: 3\n---\nrun settled\nrun 5s\n').getState());
  let replayed = 0;
  const step: AnyTrace['protocol']['step'] = (...given) => {
    replayed++;
    return known.protocol.step(...given);
  };
  const trace = { ...known, protocol: { ...known.protocol, step } };
  for (let index = 0; index < trace.steps.length; index++)
    hitBy(trace, stepIndex(index), entry, [{ id: 1, text: 'S1 down', isOn: true }]);
  expect(replayed).toBeLessThanOrEqual(trace.steps.length);
});
