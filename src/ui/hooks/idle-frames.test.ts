import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { keepAlive } from '../../state/player/playback/keep-alive';
import { playerOf, stillClock } from '../../state/player/player-fixture';
import { idleFrames, watchInput } from './idle-frames';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A paused story, a minute after the last input, in a window with 50 frames a second. */
function leftAlone(isTalk = false) {
  const window = Object.assign(new EventTarget(), {
    setTimeout,
    clearTimeout,
    requestAnimationFrame: (callback) => Number(setTimeout(() => callback(performance.now()), 20)),
    cancelAnimationFrame: clearTimeout,
  });
  const player = playerOf('---\nservers: 3\n---\nrun settled\n', { ...stillClock(), ...idleFrames(window) });
  player.getState().setManner({ isWorkbench: false });
  keepAlive(player, { isLive: true, isTalk });
  watchInput(window);
  const move = () => window.dispatchEvent(new Event('pointermove'));
  move();
  vi.advanceTimersByTime(61_000);
  const framesInSecond = (): number => {
    const frame = vi.fn();
    player.subscribe(frame);
    vi.advanceTimersByTime(1000);
    return frame.mock.calls.length;
  };
  return { ...player.getState(), move, framesInSecond };
}

it('only the heartbeats after a story get fewer frames, until the next input', () => {
  const { play, pause, toEnd, live, move, framesInSecond } = leftAlone();
  play();
  expect(framesInSecond()).toBe(50);
  toEnd();
  live();
  expect(framesInSecond()).toBe(13);
  pause();
  expect(vi.getTimerCount()).toBe(0);
  live();
  move();
  expect(framesInSecond()).toBeGreaterThan(45);
});

it('a talk keeps all its frames', () => {
  const { play, toEnd, live, framesInSecond } = leftAlone(true);
  play();
  toEnd();
  live();
  expect(framesInSecond()).toBe(50);
});
