import { expect, it } from 'vitest';
import { last } from '../../../engine/kernel/vector';
import { currentTrace } from '../../../engine/runs/selectors';
import { playerOf } from '../player-fixture';
import { wiredServer } from './wired-server';

it('the client names the server of a scripted request while that is open, and then the leader', () => {
  const { getState } = playerOf('---\nservers: 3\n---\nrun settled\nS1 create /a\nrun settled\n');
  getState().seekStep(getState().scriptEnd);
  expect(wiredServer(getState())).toBe(3);
  getState().seekStep(last(currentTrace(getState()).interventions).step);
  expect(wiredServer(getState())).toBe(1);
});
