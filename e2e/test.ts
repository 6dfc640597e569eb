import { test as base } from '@playwright/test';

export { expect, type FrameLocator, type Locator, type Page, type Route } from '@playwright/test';

export const neverIdle = 'window.requestIdleCallback = () => 0';

/**
 * An idle page loads all its parts and every protocol, which doubles the cost of a short test. So the page is never idle
 * here, and loads each part on demand. `test.use({ preloads: true })` gives a test the page as users have it.
 */
export const test = base.extend<{ preloads: boolean }>({
  preloads: [false, { option: true }],
  context: async ({ context, preloads }, use) => {
    if (!preloads) await context.addInitScript(neverIdle);
    await use(context);
  },
});
