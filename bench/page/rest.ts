import { setTimeout as wait } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { metricsOf } from '../../e2e/metrics';

const lookMs = 250;
/** An idle main thread works less than this in that time. */
const idleMs = 15;
const longestLooks = 480;

/** Waits until the main thread is idle. */
export async function atRest(page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const worked = async (): Promise<number> => ((await metricsOf(session)).get('TaskDuration') ?? Number.NaN) * 1000;
  for (let look = 0, before = await worked(); look < longestLooks; look++) {
    await wait(lookMs);
    const now = await worked();
    if (now - before < idleMs) return session.detach();
    before = now;
  }
  throw new Error('the page comes to rest');
}
