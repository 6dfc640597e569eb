import { expect, it } from 'vitest';
import { playerOf, stillClock } from '../../../player/player-fixture';
import { nextQuestion } from '../../../player/what-next';
import { entries } from '../entries';

it.each([
  ['paxos', 'P1 propose x'],
  ['paxos-commit', 'P1 transfer 10'],
])('a new cluster of %s offers its first request', (id, command) => {
  const entry = entries.find(({ protocol }) => protocol.id === id);
  const player = playerOf('---\n---\nrun settled\n', stillClock(), entry);
  player.getState().toEnd();
  expect(nextQuestion(player.getState())).toMatchObject({ commands: [command] });
});
