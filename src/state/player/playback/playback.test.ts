import { describe, expect, it } from 'vitest';
import { type Clock, createPlayback } from './playback';

function fakeClock() {
  const requested: ((wallMs: number) => void)[] = [];
  let isHidden = false;
  let isCovered = false;
  let listener = (): void => undefined;
  const clock: Clock = {
    requestFrame: (callback) => requested.push(callback),
    cancelFrame: () => requested.splice(0),
    isHidden: () => isHidden,
    isCovered: () => isCovered,
    onVisibilityChange: (added) => {
      listener = added;
      return () => {
        listener = () => undefined;
      };
    },
  };
  return {
    clock,
    pending: () => requested.length,
    frame: (wallMs: number) => requested.shift()?.(wallMs),
    hide: (hidden: boolean) => {
      isHidden = hidden;
      listener();
    },
    cover: (covered: boolean) => {
      isCovered = covered;
    },
  };
}

describe('playback', () => {
  it('finishes a motion after a pause, in the same frames and without playing on', () => {
    const fake = fakeClock();
    const [played, moved]: number[][] = [[], []];
    const playback = createPlayback(fake.clock, (ms) => played.push(ms) > 0);
    playback.wake();
    playback.animate((ms) => moved.push(ms) < 3);
    expect(fake.pending()).toBe(1);
    fake.frame(0);
    playback.sleep();
    for (const wallMs of [16, 32]) fake.frame(wallMs);
    expect([played, moved, fake.pending()]).toEqual([[0], [0, 16, 16], 0]);
  });

  it('requests one frame at a time, and none while paused', () => {
    const fake = fakeClock();
    const elapsed: number[] = [];
    const playback = createPlayback(fake.clock, (ms) => elapsed.push(ms) < 3);
    expect(fake.pending()).toBe(0);
    playback.wake();
    playback.wake();
    expect(fake.pending()).toBe(1);
    for (const now of [1000, 1016, 1040]) fake.frame(now);
    expect(elapsed).toEqual([0, 16, 24]);
    expect(fake.pending()).toBe(0);
  });

  it('never jumps after a pause', () => {
    const fake = fakeClock();
    const elapsed: number[] = [];
    createPlayback(fake.clock, (ms) => elapsed.push(ms) > 0).wake();
    fake.frame(0);
    fake.frame(60_000);
    expect(elapsed[1]).toBeLessThanOrEqual(100);
  });

  it('pauses while the page is hidden, and then continues', () => {
    const fake = fakeClock();
    const elapsed: number[] = [];
    const playback = createPlayback(fake.clock, (ms) => elapsed.push(ms) > 0);
    playback.wake();
    fake.frame(0);
    fake.hide(true);
    expect(fake.pending()).toBe(0);
    fake.hide(false);
    expect(fake.pending()).toBe(1);
    fake.frame(90_000);
    expect(elapsed).toEqual([0, 0]);
    playback.sleep();
    expect(fake.pending()).toBe(0);
    fake.hide(false);
    expect(fake.pending()).toBe(0);
  });

  it('waits while a dialog or a menu is open, and then continues', () => {
    const fake = fakeClock();
    const elapsed: number[] = [];
    createPlayback(fake.clock, (ms) => elapsed.push(ms) > 0).wake();
    fake.frame(0);
    fake.cover(true);
    for (const now of [20, 40, 60]) fake.frame(now);
    expect(elapsed).toEqual([0]);
    fake.cover(false);
    for (const now of [80, 96]) fake.frame(now);
    expect(elapsed).toEqual([0, 0, 16]);
  });

  it('does not start while the page is hidden', () => {
    const fake = fakeClock();
    fake.hide(true);
    createPlayback(fake.clock, () => true).wake();
    expect(fake.pending()).toBe(0);
    fake.hide(false);
    expect(fake.pending()).toBe(1);
  });
});
