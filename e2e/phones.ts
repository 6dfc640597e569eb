import { devices } from '@playwright/test';
import { expect, type Locator } from './test';

/** For `test.use`. A descriptor has the room that the phone's browser leaves the page, which is less than the screen. */
function phone(name: string, viewport = devices[name].viewport) {
  const { defaultBrowserType: _, ...device } = devices[name];
  // Painting three times the pixels would only cost time.
  return { ...device, viewport, deviceScaleFactor: 1 };
}

/** 390x664 and 750x340. */
export const upright = phone('iPhone 14');
export const sideways = phone('iPhone 14 landscape');
/** The smallest windows in which Play needs no scrolling. */
export const leastUpright = phone('Galaxy S8', { width: 360, height: 560 });
export const leastSideways = phone('Galaxy S8 landscape', { width: 640, height: 320 });
/** High enough for the bottom bar. */
export const tallPhone = phone('Pixel 7');
export const tablet = phone('iPad (gen 7)');

/** `click` and `tap` scroll to a control, so they alone would not notice that it is off the screen. */
export async function tapInSight(control: Locator) {
  await expect(control).toBeInViewport({ ratio: 0.98 });
  await control.tap();
}
