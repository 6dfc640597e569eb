import type { Page } from '@playwright/test';

export interface ChartTimes {
  readonly firstDotsMs: number;
  readonly completeMs: number;
  /** 0 if no task took 50 ms, because the browser reports no shorter one. */
  readonly longestTaskMs: number;
}

export const someDots = '[data-testid=dot-chart] [data-dots]:not([data-dots="0"])';
const allDots = '[data-testid=dot-chart][data-done=true]';

/** Opens the address of a chart, and times by the wall clock until its first dots and all its dots are painted. */
export const timeChart = (page: Page, hash: string): Promise<ChartTimes> =>
  page.evaluate(
    async ({ hash, selectors }) => {
      const tasks: number[] = [];
      const observer = new PerformanceObserver((list) => tasks.push(...list.getEntries().map((task) => task.duration)));
      observer.observe({ type: 'longtask' });
      const start = performance.now();
      location.hash = hash;
      const times: number[] = [];
      for (const selector of selectors) {
        while (document.querySelector(selector) === null) {
          if (performance.now() - start > 600_000) throw new Error(`the page shows ${selector}`);
          await new Promise(requestAnimationFrame);
        }
        // A timer runs after the paint of this frame.
        await new Promise((resolve) => setTimeout(resolve));
        times.push(performance.now() - start);
      }
      tasks.push(...observer.takeRecords().map((task) => task.duration));
      observer.disconnect();
      const [firstDotsMs = Number.NaN, completeMs = Number.NaN] = times;
      return { firstDotsMs, completeMs, longestTaskMs: Math.max(0, ...tasks) };
    },
    { hash, selectors: [someDots, allDots] },
  );
