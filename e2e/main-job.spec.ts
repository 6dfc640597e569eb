import {
  claim,
  command,
  inWorkbench,
  leaders,
  notice,
  openPage,
  picture,
  pressInHeader,
  stage,
  stepNumber,
  toEnd,
} from './ensemble-page';
import { expect, type Locator, test } from './test';

test.use(inWorkbench);

test('on the first visit, five servers elect a leader without a click', async ({ page }) => {
  await openPage(page, { moves: true });
  await expect(stage(page).locator('[data-process]')).toHaveCount(5);
  await page.keyboard.press(']');
  await page.keyboard.press(']');
  await expect(leaders(page)).toHaveCount(1, { timeout: 30_000 });
  await expect(claim(page)).toHaveText(/S\d/);
});

test('N steps back and N forward give the same picture', async ({ page }) => {
  await openPage(page);
  await toEnd(page);
  await page.keyboard.press('k');
  const steps = 10;
  const pictures: string[] = [];
  for (let i = 0; i < steps; i++) {
    await page.keyboard.press('ArrowRight');
    pictures.push(await picture(page));
  }
  expect(new Set(pictures).size).toBeGreaterThan(steps / 2);
  const last = await stepNumber(page);
  for (let i = steps - 2; i >= 0; i--) {
    await page.keyboard.press('ArrowLeft');
    expect(await picture(page), `step ${i}, going back`).toBe(pictures[i]);
  }
  expect(await stepNumber(page)).toBe(last - steps + 1);
  for (let i = 1; i < steps; i++) {
    await page.keyboard.press('ArrowRight');
    expect(await picture(page), `step ${i}, going forward`).toBe(pictures[i]);
  }
  expect(await stepNumber(page)).toBe(last);
});

test('a typed command runs, and a wrong one shows where the mistake is', async ({ page }) => {
  await openPage(page);
  await toEnd(page);
  await command(page, 'S2 create /typed "by hand"');
  await command(page, 'run settled');
  await command(page, 'expect S4 znode /typed "by hand"');
  await expect(notice(page)).toContainText('As expected');

  await command(page, 'crash S9');
  await expect(notice(page)).toHaveAttribute('role', 'alert');
  await expect(notice(page)).toContainText('S9');
  await expect(page.getByTestId('command-input')).toHaveValue('crash S9');
  await page.getByTestId('command-input').press('ArrowUp');
  await expect(page.getByTestId('command-input')).toHaveValue('expect S4 znode /typed "by hand"');
  await page.keyboard.press('Escape');
  await page.keyboard.press(':');
  await page.keyboard.type(':run 1ms');
  await expect(page.getByTestId('command-input')).toHaveValue('run 1ms');
});

test('the command line helps', async ({ page }) => {
  await openPage(page);
  await test.step('the command line completes words', async () => {
    await page.keyboard.press(':');
    await page.keyboard.type('cra');
    await page.keyboard.press('Tab');
    await page.keyboard.type('le');
    await page.keyboard.press('Tab');
    await expect(page.getByTestId('command-input')).toHaveValue('crash leader ');
  });
  await test.step('"help" shows what one can type', async () => {
    await command(page, 'help');
    await expect(notice(page)).toBeHidden();
    // The list is dark on a light page, and so is its scroll bar.
    const list = page.getByRole('listbox').filter({ hasText: 'leader get /a' });
    const colour = await list.evaluate((element) => getComputedStyle(element).color);
    await expect(list).toHaveCSS('scrollbar-color', `${colour} rgba(0, 0, 0, 0)`);
    await page.getByRole('option', { name: 'leader get /a' }).click();
    await expect(page.getByTestId('command-input')).toHaveValue('leader get /a ');
  });
  await test.step('a long message about a command covers nothing', async () => {
    await command(page, 'run until noon');
    const boxOf = async (part: Locator) => (await part.boundingBox()) ?? new DOMRect();
    const [message, controls, view] = [
      await boxOf(notice(page)),
      await boxOf(page.getByTestId('play')),
      await boxOf(page.getByTestId('band').getByRole('tabpanel')),
    ];
    expect(message.y).toBeGreaterThanOrEqual(controls.y + controls.height);
    expect(message.y + message.height).toBeLessThan(view.y);
    await pressInHeader(page, 'workbench');
    await expect(notice(page)).toBeHidden();
  });
});
