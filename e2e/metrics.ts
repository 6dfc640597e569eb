import type { CDPSession } from '@playwright/test';

/** Chromium's counters of a page, by name. The session must have enabled them. */
export async function metricsOf(session: CDPSession): Promise<ReadonlyMap<string, number>> {
  const { metrics } = await session.send('Performance.getMetrics');
  return new Map(metrics.map(({ name, value }) => [name, value]));
}
