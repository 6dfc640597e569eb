import type { Clock } from '../../state/player/playback/playback';
import { frameLoopOf } from './frame-loop';

const idleAfterMs = 60_000;
/** It must stay below the longest frame of the playback, or the run slows down. */
const idleFrameMs = 75;

let lastInputMs = 0;

/** Notices that the user is there, for all clocks of the page. */
export function watchInput(window: Window): void {
  for (const type of ['pointermove', 'pointerdown', 'keyup', 'wheel'])
    window.addEventListener(type, noteInput, { capture: true, passive: true });
}

function noteInput(): void {
  lastInputMs = performance.now();
}

/** Animation frames. After a minute without input, a timer replaces those that can wait. Its ids are negative. */
export function idleFrames(window: Window): Pick<Clock, 'requestFrame' | 'cancelFrame'> {
  return {
    requestFrame: (callback, canWait) =>
      canWait && performance.now() - lastInputMs > idleAfterMs
        ? -window.setTimeout(() => callback(performance.now()), idleFrameMs)
        : frameLoopOf(window).request(callback),
    cancelFrame: (id) => (id < 0 ? window.clearTimeout(-id) : frameLoopOf(window).cancel(id)),
  };
}
