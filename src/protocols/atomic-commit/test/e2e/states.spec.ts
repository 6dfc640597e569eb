import { build, command, inWorkbench, openPage, showView } from '../../../../../e2e/ensemble-page';
import { expect, test } from '../../../../../e2e/test';

test.use(inWorkbench);

test('States lights the last transition, selects by token, and says what leads out of a state', async ({ page }) => {
  await openPage(page);
  await build(page, { protocol: 'two-phase-commit' });
  await command(page, 'C transfer 10');
  await command(page, 'run until P2 receives COMMIT');
  await showView(page, 'states');
  const diagram = page.locator('[data-diagram=participant]');
  await expect(diagram.locator('[data-arrow="prepared > committed"][data-lit=true]')).toHaveText('COMMIT');
  await diagram.getByRole('button', { name: 'P2: committed, not on disk yet' }).click();
  await expect(diagram.getByRole('button', { pressed: true })).toHaveText('P2');
  await expect(page.getByTestId('inspector').getByRole('heading').first()).toContainText('P2');

  await diagram.getByRole('button', { name: /^prepared/ }).press('Enter');
  const details = page.getByTestId('state-details');
  await expect(details).toContainText('→ committed: COMMIT, timeout');
  await expect(details).toContainText('BHG 7.4: the uncertainty period');
  await page.keyboard.press('Escape');
  await expect(details).toBeHidden();
});
