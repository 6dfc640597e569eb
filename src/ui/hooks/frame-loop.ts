import { oncePer } from '../../engine/kernel/once-per';

type Frames = Pick<Window, 'requestAnimationFrame' | 'cancelAnimationFrame'>;

export interface FrameLoop {
  /** Calls the callback once, in the next frame. Returns a positive id. */
  request(callback: FrameRequestCallback): number;
  cancel(id: number): void;
}

/** The only animation loop of a window. All its players share it, and it rests while none of them needs a frame. */
export const frameLoopOf = oncePer((window: Frames): FrameLoop => {
  const waiting = new Map<number, FrameRequestCallback>();
  let lastId = 0;
  let pending: number | null = null;

  const schedule = (): void => {
    if (waiting.size > 0) pending ??= window.requestAnimationFrame(frame);
    else if (pending !== null) {
      window.cancelAnimationFrame(pending);
      pending = null;
    }
  };
  const frame = (now: number): void => {
    pending = null;
    try {
      for (const [id, callback] of [...waiting]) if (waiting.delete(id)) callback(now);
    } finally {
      // An error in one player must not stop the others.
      schedule();
    }
  };
  return {
    request(callback) {
      waiting.set(++lastId, callback);
      schedule();
      return lastId;
    },
    cancel(id) {
      waiting.delete(id);
      schedule();
    },
  };
});
