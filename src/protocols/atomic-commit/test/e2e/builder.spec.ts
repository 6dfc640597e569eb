import {
  command,
  inWorkbench,
  notice,
  openBuilder,
  openPage,
  pressInHeader,
  stage,
} from '../../../../../e2e/ensemble-page';
import { expect, test } from '../../../../../e2e/test';

test.use(inWorkbench);

test('the user can build and run a cluster of any protocol', async ({ page }) => {
  await openPage(page);
  const dialog = await openBuilder(page);
  await expect(dialog.locator('[name=protocol]')).toHaveValue('zookeeper');
  await dialog.locator('[name=protocol]').selectOption('three-phase-commit');
  await expect(dialog.locator('[name=variant]')).toHaveValue('skeen');
  await dialog.locator('[name=participants]').fill('5');
  await expect(dialog.locator('.start-card')).toHaveCount(6);
  await dialog.locator('[name=participants]').press('Enter');
  await expect(dialog).toHaveCount(0);
  await expect(stage(page).locator('[data-process]')).toHaveCount(6);
  // A request to a process that has not booted yet gets no answer.
  await command(page, 'run settled');
  await command(page, 'C transfer 10');
  await command(page, 'run settled');
  for (const name of ['P1', 'P2', 'P3', 'P4', 'P5']) await command(page, `expect ${name} committed`);
  await expect(notice(page)).toContainText('As expected');

  // The form starts with the protocol of the current run.
  await expect((await openBuilder(page)).locator('[name=protocol]')).toHaveValue('three-phase-commit');
});

test('a wrong answer shows an error at its field, and the form keeps all answers', async ({ page }) => {
  await openPage(page);
  const dialog = await openBuilder(page);
  const protocol = dialog.locator('[name=protocol]');
  await protocol.selectOption('two-phase-commit');
  await dialog.locator('[name=seed]').fill('42');
  await dialog.locator('[name=cooperation]').check();
  await dialog.locator('[name=participants]').fill('12');
  await expect(dialog.getByTestId('problem-participants')).toContainText('1..9');
  await expect(dialog.locator('[name=participants]')).toHaveAttribute('aria-invalid', 'true');
  await expect(page.getByTestId('build')).toBeDisabled();
  await protocol.selectOption('zookeeper');
  await expect(page.getByTestId('build')).toBeEnabled();
  await protocol.selectOption('two-phase-commit');
  await expect(dialog.locator('[name=participants]')).toHaveValue('12');
  await dialog.locator('[name=participants]').fill('2');
  await dialog.locator('[name=accounts]').fill('50, 20');
  await expect(dialog.locator('[name=seed]')).toHaveValue('42');
  await dialog.getByTestId('start-text').click();
  const field = dialog.getByTestId('builder-text');
  const text = await field.inputValue();
  for (const line of ['participants: 2', 'accounts: [50, 20]', 'seed: 42', 'cooperation: on'])
    expect(text).toContain(line);

  await field.fill(`${text}P2 fial`);
  await expect(dialog.getByTestId('start-remark')).toContainText(/Line \d+, column 4: found “fial”/);
  await field.press('Escape');
  await pressInHeader(page, 'edit-start');
  await expect(field).toHaveValue(`${text}P2 fial`);
  await field.fill(`${text}run settled\nP2 fail`);
  await expect(dialog.getByLabel('P2, votes')).toHaveValue('no');
});
