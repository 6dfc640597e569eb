import { describe, expect, it } from 'vitest';
import { instant, stepIndex } from '../../engine/kernel/ids';
import { currentTrace } from '../../engine/runs/selectors';
import { lastStep } from '../../engine/runs/timeline';
import { createPage } from '../../state/page/create-page';
import { playerOf, stillClock } from '../../state/player/player-fixture';
import { keepWithin } from './keep-within';

const text = '---\nservers: 3\nseed: 3\n---\nrun settled\n';

function embedded(from: number | null, to: number | null) {
  const clock = stillClock();
  const player = playerOf(text, clock);
  const seen: number[] = [];
  let ends = 0;
  keepWithin(createPage(player), { from, to }, () => {
    ends += 1;
  });
  // Subscribe after the range, as the page does. This listener must never see a step outside.
  player.subscribe(({ step }) => seen.push(step));
  let wall = 0;
  const frames = (count: number): void => {
    for (let i = 0; i < count; i++) {
      wall += 100;
      clock.frame(wall);
    }
  };
  return { player, seen, frames, ends: () => ends };
}

describe('the range of an embedded run', () => {
  it('limits every way to move the playhead', () => {
    const { player, seen } = embedded(10, 20);
    expect(player.getState().step).toBe(9);
    player.getState().toEnd();
    expect(player.getState().step).toBe(19);
    player.getState().stepForward();
    expect(player.getState().step).toBe(19);
    player.getState().toStart();
    expect(player.getState().step).toBe(9);
    player.getState().stepBack();
    player.getState().seekStep(stepIndex(15));
    expect(player.getState().step).toBe(15);
    player.getState().seek(instant(player.getState().playhead * 100));
    expect(player.getState().step).toBe(19);
    expect(seen.filter((step) => step < 9 || step > 19)).toEqual([]);
  });

  it('stops the run exactly at its end, and reports that once', () => {
    const { player, seen, frames, ends } = embedded(10, 20);
    player.getState().setSpeed(16);
    player.getState().play();
    frames(2_000);
    expect(player.getState()).toMatchObject({ step: 19, isPlaying: false });
    expect(ends()).toBe(1);
    expect(Math.max(...seen)).toBe(19);
    player.getState().play();
    expect(player.getState().isPlaying).toBe(false);
    expect(ends()).toBe(2);
  });

  it('is the whole run by default', () => {
    const { player } = embedded(null, null);
    expect(player.getState().step).toBe(-1);
    player.getState().toEnd();
    expect(player.getState().step).toBe(lastStep(currentTrace(player.getState())));
  });

  it('shows the end of a run that is too short', () => {
    const { player } = embedded(100_000, null);
    expect(player.getState().step).toBe(lastStep(currentTrace(player.getState())));
  });
});
