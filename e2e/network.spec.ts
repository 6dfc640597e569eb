import { violationsIn } from './accessibility';
import { openPage, pressInHeader, showLink, showView } from './ensemble-page';
import { expect, type Locator, type Page, test } from './test';

const knobs = (page: Page, key: string): Locator => page.getByTestId(`slider-${key}`).getByRole('slider');
const fields = (page: Page, key: string): Locator => page.getByTestId(`slider-${key}`).getByRole('textbox');
const opened = (page: Page): Promise<void> => expect(page.getByTestId('network')).toHaveAttribute('aria-busy', 'false');

test('the mouse, the keys and typed numbers each start a new cluster, and Back and a link return to it', async ({
  page,
}) => {
  await openPage(page);
  await pressInHeader(page, 'protocol-raft');
  await expect(page.getByTestId('protocol-raft')).toHaveAttribute('aria-current', 'true');
  await page.getByRole('tab', { name: 'Network' }).click();
  const [hint, latency] = [page.getByTestId('network-hint'), knobs(page, 'latency').last()];

  await latency.dragTo(knobs(page, 'electionTimeout').last());
  await expect(page.getByTestId('open-cluster')).toHaveText('5 servers, slow network');
  await expect(latency).toHaveAttribute('aria-valuenow', '300');
  await expect(hint).toContainText('So 150 ms can be too short.');
  expect(await violationsIn(page, { part: '[data-testid=network]' })).toEqual([]);
  await page.keyboard.press('ArrowRight');
  await opened(page);
  await expect(latency).toHaveAttribute('aria-valuenow', '350');
  await expect(latency).toBeFocused();
  await page.goBack();
  await expect(latency).toHaveAttribute('aria-valuenow', '300');

  const timeout = fields(page, 'electionTimeout').first();
  await timeout.fill('50');
  await timeout.press('Enter');
  await expect(hint).toHaveText('The election timeout must be longer than the time between heartbeats.');
  await timeout.fill('2s');
  await timeout.press('Enter');
  await expect(fields(page, 'electionTimeout').last()).toHaveValue('4000');
  await expect(hint).not.toContainText('too short');

  await page.getByTestId('preset-slow-disks').click();
  await page.getByTestId('loss-10').click();
  await opened(page);
  await showLink(page);
  await expect(page.getByTestId('share-link')).toHaveValue(/&view=network$/);
  const { hash } = new URL(await page.getByTestId('share-link').inputValue());
  await page.goto(`/?embed${hash}`);
  await expect(page.getByTestId('heartbeats-wait')).toBeChecked();
  await expect(page.getByTestId('loss-10')).toHaveAttribute('aria-pressed', 'true');
  await expect(page.getByTestId('loss-10')).toBeDisabled();
  await expect(timeout).toHaveValue('2250');
  await expect(timeout).not.toBeEditable();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('all sliders of ZooKeeper are in sight, and a finger moves one', async ({ page, context }) => {
    await openPage(page);
    await showView(page, 'network');
    const knob = knobs(page, 'latency').last();
    await knob.waitFor();
    expect(await page.getByTestId('network').evaluate((view) => view.scrollHeight - view.clientHeight)).toBeLessThan(2);
    await expect(page.getByTestId('reason')).toBeInViewport({ ratio: 0.98 });
    const { x = 0, y = 0 } = (await knob.boundingBox()) ?? {};
    const finger = await context.newCDPSession(page);
    const at = (right: number) => [{ x: x + right, y: y + 10 }];
    await finger.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: at(10) });
    for (const right of [40, 80])
      await finger.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: at(right) });
    await finger.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await expect(page.getByTestId('open-runs')).toContainText('5 servers');
    await expect(knob).toHaveAttribute('aria-valuenow', '50');
  });
});
