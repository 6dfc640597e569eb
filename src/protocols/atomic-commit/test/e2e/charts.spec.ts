import { expect, test } from '@playwright/test';
import { build, command, inWorkbench, openPage, server } from '../../../../../e2e/ensemble-page';
import { expectReadableCharts } from '../../../../../e2e/readable-charts';

test.use(inWorkbench);

test('the charts of Skeen’s protocol are readable in every state', async ({ page }) => {
  await expectReadableCharts(page, ['C', 'P1'], { protocol: 'three-phase-commit', variant: 'skeen' });
});

test('a chart shows the transition of the last step', async ({ page }) => {
  await openPage(page);
  await build(page, { protocol: 'two-phase-commit' });
  await command(page, 'C transfer 10');
  await command(page, 'run until P2 receives COMMIT');
  await page.getByTestId('command-input').press('Escape');
  await server(page, 'P2').click();
  const chart = page.getByTestId('chart');
  await expect(chart.locator('[aria-current]')).toHaveText('committing');
  await expect(chart.locator('[data-way]')).toHaveAttribute('data-way', 'prepared committing');
  // The chart also says what leads out of a state.
  await chart.getByRole('button', { name: 'prepared' }).click();
  await expect(chart.getByRole('listitem').filter({ hasText: 'committing' })).toHaveText(
    '→ committing COMMIT, decision',
  );
});
