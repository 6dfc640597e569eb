import { expect, it } from 'vitest';
import { processId } from '../../../engine/kernel/ids';
import { playerOf } from '../../../state/player/player-fixture';
import { holdTime } from './use-still-time';

const text = '---\nservers: 3\n---\nrun settled\n';

it('lets a run go on only if it was playing, and the user did nothing else', () => {
  const player = playerOf(text);
  player.getState().toStart();
  holdTime(player)();
  expect(player.getState().isPlaying).toBe(false);
  player.getState().play();
  const release = holdTime(player);
  expect(player.getState().isPlaying).toBe(false);
  release();
  expect(player.getState().isPlaying).toBe(true);
  const other = holdTime(player);
  player.getState().nextScene();
  other();
  expect(player.getState().isPlaying).toBe(false);
  player.getState().play();
  const last = holdTime(player);
  const { playhead } = player.getState();
  player.getState().act({ type: 'crash', process: processId(1) });
  player.getState().stopAt(playhead);
  last();
  expect(player.getState().isPlaying).toBe(false);
});
