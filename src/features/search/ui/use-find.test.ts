import { expect, it } from 'vitest';
import { playerOf } from '../../../state/player/player-fixture';
import { isMeantAsCommand } from './use-find';

const state = playerOf('---\nservers: 3\n---\nrun settled\n').getState();

it.each(['S2 为什么还没提交', 'S2 为何没提交', 'S2 why not committed', 'S2 committed?'])(
  'does not take "%s" as a command',
  (text) => {
    expect(isMeantAsCommand(text, false, state)).toBe(false);
  },
);

it.each(['crash S9', 'crash S2', 'S2 create /why "?"'])('takes "%s" as a command', (text) => {
  expect(isMeantAsCommand(text, false, state)).toBe(true);
});

it('takes “duplicate” before a topic as a word to search for', () => {
  const texts = ['duplicate client commands', 'duplicate PING'];
  expect(texts.map((text) => isMeantAsCommand(text, true, state))).toEqual([false, true]);
});
