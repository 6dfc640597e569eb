import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { nextQuestion } from '../../../state/page/what-next';
import { playerOf, stillClock } from '../../../state/player/player-fixture';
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

it.each([
  ['paxos-duel', 'paxos-back-off'],
  ['paxos-must-propose', 'paxos-without-takes-newest-value'],
])('%s leads to %s', (id, next) => {
  const text = readFileSync(new URL(`../scenarios/${id}.txt`, import.meta.url), 'utf8');
  const player = playerOf(text, stillClock(), entries[0]);
  player.getState().toEnd();
  expect(nextQuestion(player.getState())).toMatchObject({ commands: [`open ${next}`] });
});
