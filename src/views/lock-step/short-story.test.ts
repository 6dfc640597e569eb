import { expect, it } from 'vitest';
import { createTranslator } from '../../i18n/translator';
import { processId } from '../../kernel/ids';
import { playerOf } from '../../player/player-fixture';
import { diskText } from './short-story';

it.each([
  [0, 'Disk of S1: epoch 1'],
  [4, 'Disk of S1: epoch 1, records …, 1.2, 1.3, 1.4'],
])('a run without cards says what one disk has after %i writes', (count, text) => {
  const writes = Array.from({ length: count }, (_, i) => `S3 create /${i}\nrun settled\n`);
  const player = playerOf(`---\nservers: 3\n---\nrun settled\n${writes.join('')}`);
  player.getState().toEnd();
  expect(diskText(player.getState(), processId(1), createTranslator('en'))).toBe(text);
});

it('a run without cards says when that disk is still writing', () => {
  const player = playerOf('---\nservers: 3\n---\nrun settled\nS3 create /a\nrun until S1 receives PROPOSAL\n');
  player.getState().toEnd();
  expect(diskText(player.getState(), processId(1), createTranslator('en'))).toMatch(/^Disk of S1 \(still writing\)/);
});
