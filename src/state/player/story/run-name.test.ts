import { expect, it } from 'vitest';
import { playerOf } from '../player-fixture';
import { runName } from './run-name';

it('names a run after what the user has done, in the past of the scenario or after its end', () => {
  const player = playerOf(['---', 'title: Three', 'servers: 3', '---', 'run settled', 'crash S1'].join('\n'));
  const name = (): string => runName(player.getState());
  expect(name()).toBe('Three');
  player.getState().toEnd();
  player.getState().command('crash S2');
  expect(name()).toBe('Three: crash S2');
  player.getState().toStart();
  player.getState().nextChapter();
  player.getState().command('crash S3');
  expect(name()).toBe('Three: crash S3');
  player.getState().command('start S3');
  player.getState().command('cut S1 S2');
  expect(name()).toMatch(/^Three: start S3, /);
});

it('does not name the write that the page adds', () => {
  const player = playerOf(['---', 'title: Three', 'servers: 3', '---', 'run settled'].join('\n'));
  player.getState().setManner({ isWorkbench: false });
  player.getState().toEnd();
  player.getState().command('crash S3');
  expect(runName(player.getState())).toBe('Three: crash S3');
});
