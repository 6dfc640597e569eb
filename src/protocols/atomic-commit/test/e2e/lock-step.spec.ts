import { openScenario } from '../../../../../e2e/ensemble-page';
import { openPair, processIn, run, timeIn } from '../../../../../e2e/pair-page';
import { expect, test } from '../../../../../e2e/test';

test('a comparison opens with its result, and both runs move together', async ({ page }) => {
  await openPair(page, 'main-book');
  await expect(run(page, 1).getByTestId('claim')).toHaveText('P1 commits, but P2 and P3 abort.');
  await expect(run(page, 2).getByTestId('claim')).toHaveText('All three have committed.');
  await expect(page.getByTestId('differences')).toContainText('P2 differs: “aborted” in run 1, “committed”');
  await page.getByTestId('parting').click();
  await expect(processIn(page, 1, 'P1')).toHaveAccessibleName(/said Yes/);
  await expect(processIn(page, 2, 'P1')).toHaveAccessibleName(/locked/);
  const parting = await timeIn(page, 1);
  await page.keyboard.press('Home');
  await expect(page.getByTestId('differences')).toContainText('look the same in both runs');
  const slider = await run(page, 2).getByRole('slider', { name: 'Time line' }).boundingBox();
  if (slider === null) throw new Error('the time line is visible');
  await page.mouse.click(slider.x + slider.width * 0.9, slider.y + slider.height / 2);
  await expect.poll(() => timeIn(page, 1)).toBeGreaterThan(parting);

  await test.step('only the run whose participants disagree has red decisions', async () => {
    await page.keyboard.press('End');
    const decisionIn = (number: 1 | 2) => processIn(page, number, 'P1').locator('.token-committed .token-plate');
    await expect(decisionIn(1)).toHaveCSS('fill', 'rgb(198, 44, 15)');
    await expect(decisionIn(2)).not.toHaveCSS('fill', 'rgb(198, 44, 15)');
  });
});

test('an act in one run is offered to the other, or happens in both', async ({ page }) => {
  await openPair(page, 'main-book');
  await page.getByTestId('parting').click();
  await processIn(page, 2, 'P3').click();
  await expect(run(page, 2)).toHaveAttribute('aria-current', 'true');
  await run(page, 2).locator('[data-verb=crash]').click();
  await expect(processIn(page, 2, 'P3')).toHaveAccessibleName(/dead/);
  await expect(page.getByTestId('offer')).toContainText('crash P3');
  await page.getByTestId('take-offer').click();
  await expect(processIn(page, 1, 'P3')).toHaveAccessibleName(/dead/);
  await page.getByTestId('mirror').check();
  await processIn(page, 2, 'P2').click();
  await run(page, 2).locator('[data-verb=crash]').click();
  for (const number of [1, 2] as const) await expect(processIn(page, number, 'P2')).toHaveAccessibleName(/dead/);
  await expect(page.getByTestId('offer')).toHaveCount(0);
});

test('the same run without a safety rule breaks', async ({ page }) => {
  await openScenario(page, 's-2pc-2');
  await page.keyboard.press('v');
  const dialog = page.getByTestId('dialog-beside');
  await dialog.getByRole('radio', { name: 'the same run in another setup' }).check();
  await dialog.locator('summary', { hasText: 'Safety rules' }).click();
  await dialog.locator('input[name="commit-needs-all-yes"]').uncheck();
  await page.getByTestId('put-beside').click();
  await expect(run(page, 2)).toContainText('(commit-needs-all-yes off)');
  await expect(run(page, 2).locator('h1.is-broken')).toBeVisible();
  await expect(run(page, 1).locator('.is-broken')).toHaveCount(0);
});

test('on a projector, locked cards of two runs say what tells them apart', async ({ page }) => {
  await openPair(page, 's-3pc-3');
  await page.keyboard.press('s');
  await expect(page.getByTestId('pair')).toHaveAttribute('data-kind', 'projector');
  for (let scene = 0; scene < 4; scene++) await page.keyboard.press('ArrowLeft');
  await expect(processIn(page, 2, 'P3')).toContainText('blocked');
  await expect(processIn(page, 1, 'P3')).toContainText('PreCommit');
});
