import { expect, it } from 'vitest';
import { playerOf } from '../../../state/player/player-fixture';
import { printedStage } from './picture-fixture';

it.each([
  ['', []],
  ['latency S1 S2 40ms; latency S1 S3 40ms; slow disk S2 10x', ['far: 40 ms', 'slow disk']],
  ['loss S1 S3 20%', ['20% lost']],
  ['latency all 30ms', ['all links: 30 ms']],
  ['latency all 30ms; latency all 1ms..5ms', []],
])('marks what differs from the setup in a picture after “%s”', (commands, signs) => {
  const player = playerOf(`---\nservers: 3\n---\nrun settled\n${commands.replaceAll('; ', '\n')}\n`);
  player.getState().toEnd();
  const found = printedStage(player).matchAll(/>((?:far|all links): [^<]*|slow disk|\d+% lost)</g);
  expect(Array.from(found, ([, text]) => text)).toEqual(signs);
});
