/** The browser's animation frames. */
export interface Clock {
  requestFrame(callback: (wallMs: number) => void): number;
  cancelFrame(id: number): void;
  isHidden(): boolean;
  /** Whether a dialog or a menu is open. The run waits until it closes. */
  isCovered(): boolean;
  /** Calls the listener when the page is hidden or shown. Returns a function that removes it. */
  onVisibilityChange(listener: () => void): () => void;
}

export interface Playback {
  wake(): void;
  sleep(): void;
}

/** Limits the first frame after a pause, so that the run does not jump. */
const longestFrameMs = 100;

/** The only clock of the page. It requests frames while `tick` returns true and the page is visible. */
export function createPlayback(clock: Clock, tick: (elapsedMs: number) => boolean): Playback {
  let pending: number | null = null;
  let before: number | null = null;
  let stopListening: (() => void) | null = null;

  const request = (): void => {
    if (pending === null && stopListening !== null && !clock.isHidden()) pending = clock.requestFrame(frame);
  };
  const rest = (): void => {
    if (pending !== null) clock.cancelFrame(pending);
    pending = null;
    before = null;
  };
  const wake = (): void => {
    stopListening ??= clock.onVisibilityChange(() => (clock.isHidden() ? rest() : request()));
    request();
  };
  /** Removes the listener, so that an unused player and its runs can be garbage-collected. */
  const sleep = (): void => {
    stopListening?.();
    stopListening = null;
    rest();
  };
  const frame = (now: number): void => {
    pending = null;
    const elapsed = before === null ? 0 : Math.min(now - before, longestFrameMs);
    const isWaiting = clock.isCovered();
    before = isWaiting ? null : now;
    if (isWaiting || tick(elapsed)) request();
    else sleep();
  };
  return { wake, sleep };
}
