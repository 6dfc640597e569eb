// Replaces the clock and the random numbers of the page, so that the same steps store the same bytes in every release.
import type { Page } from '@playwright/test';
import { beforeInterview } from './screens';

/**
 * The clock moves only when a document loads, and with `advanceClock`. It must not count its readings or the clicks,
 * because the page also saves from timers, which fire at other moments on another machine.
 * Pages with different seeds get different ids.
 */
export async function makeRepeatable(page: Page, seed: number): Promise<void> {
  await page.context().addInitScript(scriptFor(Date.parse(beforeInterview), seed));
}

/** Call this before a step whose stored time must be later than that of the step before. */
export const advanceClock = (page: Page): Promise<void> => page.evaluate('advanceClock()');

/** No time passes between two frames. Otherwise a run plays on between two clicks, and an act gets another instant each time. */
export async function holdPlayback(page: Page): Promise<void> {
  await page.addInitScript(`{
    const request = requestAnimationFrame;
    window.requestAnimationFrame = (callback) => request(() => callback(0));
  }`);
}

const scriptFor = (startMs: number, seed: number): string => `if (location.protocol === 'http:') {
  let seconds;
  window.advanceClock = () => {
    seconds = Number(sessionStorage.getItem('seconds')) + 1;
    sessionStorage.setItem('seconds', seconds);
  };
  advanceClock();
  Date.now = () => ${startMs} + 1000 * seconds;

  // Each kind of id has its own sequence, so it does not matter which kind the page draws first.
  const loadedAt = seconds;
  const counts = new Map();
  const draw = (kind) => {
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
    return [${seed}, loadedAt, kind, counts.get(kind), 0].reduce((hash, part) => {
      const mixed = Math.imul(hash ^ part, 0x85ebca6b);
      return (mixed ^ (mixed >>> 15)) >>> 0;
    }, 0x9e3779b9);
  };
  Math.random = () => draw(0) / 2 ** 32;
  crypto.getRandomValues = (array) => {
    for (let i = 0; i < array.length; i++) array[i] = draw(array.length);
    return array;
  };
}`;
