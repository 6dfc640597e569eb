import { frameLoopOf } from './frame-loop';

/** About a fifth of a frame. */
const partMs = 3;

/** Does work for which nobody waits: one short part after each frame, so that what moves stays smooth. Call the result to stop it. */
export function betweenFrames(work: Iterator<unknown>): () => void {
  let isStopped = false;
  // A timer that a frame starts fires after that frame is painted.
  const wait = (): void => void frameLoopOf(globalThis).request(() => setTimeout(doPart));
  function doPart(): void {
    const end = performance.now() + partMs;
    do {
      if (isStopped || work.next().done) return;
    } while (performance.now() < end);
    wait();
  }
  wait();
  return () => {
    isStopped = true;
  };
}
