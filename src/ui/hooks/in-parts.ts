/** About half of a frame. */
const shortPartMs = 8;

/** Does long work in short parts, so that the page responds in between. It rejects as soon as `signal` aborts. */
export async function inParts<T>(work: Iterator<unknown, T>, signal?: AbortSignal, partMs = shortPartMs): Promise<T> {
  for (;;) {
    // A browser delays a repeated timer by 4 ms. If it starts before the part, that time passes during the work.
    const pause = new Promise((resolve) => setTimeout(resolve));
    const end = performance.now() + partMs;
    do {
      signal?.throwIfAborted();
      const { done, value } = work.next();
      if (done) return value;
    } while (performance.now() < end);
    await pause;
  }
}

/** Starts such work for an effect, after a pause. Call the result to stop it. */
export function startInParts(work: Iterator<unknown>, pauseMs = 0): () => void {
  const stop = new AbortController();
  const timer = setTimeout(() => {
    inParts(work, stop.signal).catch((error: unknown) => stop.signal.aborted || reportError(error));
  }, pauseMs);
  return () => {
    clearTimeout(timer);
    stop.abort();
  };
}
