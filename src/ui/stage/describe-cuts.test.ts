import { expect, it } from 'vitest';
import { createTranslator } from '../../engine/i18n/translator';
import { currentTrace } from '../../engine/runs/selectors';
import { playerOf } from '../../state/player/player-fixture';
import { describeCuts } from './describe-cuts';

it.each([
  ['crash S2', ''],
  ['isolate S2', 'The network is split: S1 S3 / S2.'],
  ['cut S1 -> S3', 'S1 cannot send to S3.'],
])('after “%s”, the cuts read “%s”', (command, text) => {
  const { world } = currentTrace(playerOf(`---\nservers: 3\n---\nrun 1ms\n${command}\n`).getState()).head;
  expect(describeCuts(world, createTranslator('en'))).toBe(text);
});
