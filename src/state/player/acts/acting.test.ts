import { expect, it } from 'vitest';
import { processId, stepIndex } from '../../../engine/kernel/ids';
import { playerOf } from '../player-fixture';

it.each([
  ['crash S1\nrun settled\nstart S1\nrun settled', 'commands.left'],
  ['S1 create /a\nrun settled', 'commands.done'],
  ['run 100ms', 'commands.done'],
])('says if an act in the past leaves out later ones: %j', (later, id) => {
  const { getState } = playerOf(`---\nservers: 3\n---\nrun settled\n${later}`);
  getState().toEnd();
  getState().seekStep(stepIndex(9));
  getState().act({ type: 'crash', process: processId(2) });
  expect(getState().notice?.id).toBe(id);
});

it('says that an act in the past leaves out a later request of the user', () => {
  const { getState } = playerOf('---\nservers: 3\n---\nrun settled');
  getState().toEnd();
  getState().command('S1 create /a');
  getState().toEnd();
  getState().seekStep(stepIndex(9));
  getState().act({ type: 'crash', process: processId(2) });
  expect(getState().notice?.id).toBe('commands.left');
});
