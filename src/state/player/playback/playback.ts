/** The browser's animation frames. */
export interface Clock {
  /** A frame that `canWait` comes later while the user is away. */
  requestFrame(callback: (wallMs: number) => void, canWait?: boolean): number;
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
  /** Runs a motion in each frame, also while the run is paused. Returns a function that ends it early. */
  animate(motion: Motion): () => void;
}

/** Moves something for one frame, and returns whether it needs another. */
export type Motion = (elapsedMs: number) => boolean;

/** Limits the first frame after a pause, so that the run does not jump. */
const longestFrameMs = 100;

/** The only clock of a player. It requests frames while `tick` or a motion returns true and the page is visible. */
export function createPlayback(
  clock: Clock,
  tick: (elapsedMs: number) => boolean,
  whileCovered?: () => void,
  canWait?: () => boolean,
): Playback {
  let pending: number | null = null;
  let before: number | null = null;
  let stopListening: (() => void) | null = null;
  let isAwake = false;
  const motions = new Set<Motion>();

  const request = (): void => {
    if (pending === null && stopListening !== null && !clock.isHidden())
      pending = clock.requestFrame(frame, canWait?.());
  };
  const rest = (): void => {
    if (pending !== null) clock.cancelFrame(pending);
    pending = null;
    before = null;
  };
  const start = (): void => {
    stopListening ??= clock.onVisibilityChange(() => (clock.isHidden() ? rest() : request()));
    request();
  };
  /** Removes the listener, so that an unused player and its runs can be garbage-collected. */
  const stopIfIdle = (): void => {
    if (isAwake || motions.size > 0) return;
    stopListening?.();
    stopListening = null;
    rest();
  };
  const frame = (now: number): void => {
    pending = null;
    // The frame after a late one can have begun before it.
    const elapsed = before === null ? 0 : Math.max(0, Math.min(now - before, longestFrameMs));
    const isWaiting = clock.isCovered();
    before = isWaiting ? null : now;
    if (isWaiting) whileCovered?.();
    else {
      for (const motion of motions) if (!motion(elapsed)) motions.delete(motion);
      isAwake &&= tick(elapsed);
    }
    stopIfIdle();
    request();
  };
  return {
    wake() {
      isAwake = true;
      start();
    },
    sleep() {
      isAwake = false;
      stopIfIdle();
    },
    animate(motion) {
      motions.add(motion);
      start();
      return () => {
        motions.delete(motion);
        stopIfIdle();
      };
    },
  };
}
