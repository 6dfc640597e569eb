import { openPage, pressInHeader, stage, toEnd } from './ensemble-page';
import { expect, type Page, test } from './test';

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: 'reduce' }));

const running = (page: Page) => stage(page).locator('[data-process][data-life="up"]');

async function openTab(page: Page, protocol: string): Promise<void> {
  await page.getByTestId(`protocol-${protocol}`).click();
  await expect(page.getByTestId(`protocol-${protocol}`)).toHaveAttribute('aria-current', 'true');
}

test('a tab keeps its acts and saves them once, and Back takes back Start over', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openPage(page);
  await openTab(page, 'raft');
  await toEnd(page);
  await page.keyboard.press('k');
  for (const protocol of ['saga', 'raft', 'zookeeper', 'raft']) await openTab(page, protocol);
  await expect(running(page)).toHaveCount(4);
  await page.reload();
  await expect(running(page)).toHaveCount(4);
  await pressInHeader(page, 'start-over');
  await expect(running(page)).toHaveCount(5);
  await page.goBack();
  await expect(running(page)).toHaveCount(4);
  await openTab(page, 'paxos');
  await page.getByTestId('open-runs').click();
  await page.getByTestId('choose-own-runs').click();
  await expect(page.getByTestId('dialog-picker').getByText(/crash S5/)).toHaveCount(1);
});

test('a phone has the protocols and their variants in the menu of the title', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openPage(page);
  const title = page.getByTestId('open-runs');
  await title.click();
  await page.getByTestId('protocol-saga').click();
  await expect(title).toHaveText('Saga');
  await page.getByRole('button', { name: 'Views' }).click();
  await expect(page.getByRole('tabpanel', { name: 'Messages' })).toBeVisible();
  await page.getByRole('button', { name: 'Views' }).click();
  await title.click();
  await page.getByTestId('choose-tcc-confirms').click();
  await expect(title).toHaveText('TCC');
  await toEnd(page);
  await page.getByTestId('act-kill').click();
  await expect(running(page)).toHaveCount(2);
  await pressInHeader(page, 'start-over');
  await expect(running(page)).toHaveCount(3);
});

test('a phone has two rows of controls, and the size of the cluster and the rest in its menu', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openPage(page);
  await page.getByTestId('act-kill').click();
  await toEnd(page);
  await expect(page.getByTestId('next-in-lesson')).not.toHaveText('Lesson 1');
  const middles = await page
    .locator('.band :is(button, select), .story-undo')
    .evaluateAll((all) => all.map((each) => each.getBoundingClientRect()).map(({ y, height }) => y + height / 2));
  expect(middles.filter((y, i) => middles.findIndex((other) => Math.abs(other - y) < 4) === i)).toHaveLength(2);
  await page.getByTestId('open-menu').click();
  await expect(page.getByTestId('menu')).toContainText(/5 servers.*By hand2 branchesAsk meCheck every run/);
  for (const count of [4, 3]) {
    await page.getByTestId('size-fewer').click();
    await expect(page.getByTestId('size')).toHaveText(`${count} servers`);
  }
  await expect(page.getByTestId('size-fewer')).toBeDisabled();
  await page.keyboard.press('Escape');
  const title = page.locator('.header-title:visible');
  for (const text of ['4 servers', 'Why five servers']) {
    await page.goBack();
    await expect(title).toContainText(text);
  }
  await expect(running(page)).toHaveCount(4);
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.getByTestId('size-more').click();
  await expect(running(page)).toHaveCount(6);
  for (const protocol of ['saga', 'zookeeper']) await openTab(page, protocol);
  await page.reload();
  await expect(running(page)).toHaveCount(6);
  await expect(title).toContainText('A cluster with 6 servers');
});
