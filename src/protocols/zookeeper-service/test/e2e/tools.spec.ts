import { violationsIn } from '../../../../../e2e/accessibility';
import { inWorkbench, stage, toEnd } from '../../../../../e2e/ensemble-page';
import { chooseFigure, openExport, saved } from '../../../../../e2e/export-files';
import { upright } from '../../../../../e2e/phones';
import { expect, test } from '../../../../../e2e/test';

test.use(inWorkbench);

test('a command of the console is an act of the run', async ({ page }) => {
  await page.goto('/#scenario=lock-holder-silent');
  await expect(stage(page)).toBeVisible();
  await toEnd(page);
  await page.getByTestId('open-overview-console').click();
  const pane = page.getByTestId('console');
  const [input, output] = [pane.getByRole('textbox'), pane.getByRole('log')];
  await expect(input).toBeFocused();
  await expect(pane.getByRole('combobox')).toBeVisible();
  const enter = async (line: string): Promise<void> => {
    await input.fill(line);
    await input.press('Enter');
  };
  await enter('B');
  await enter('create /markup <b>x</b>');
  await expect(output).toContainText('Created /markup');
  const time = async (): Promise<number> =>
    Number((await page.getByTestId('time').textContent())?.replace(/[^\d.]/g, ''));
  const before = await time();
  await enter('run 2500ms');
  await expect.poll(time).toBeCloseTo(before + 2500);
  await input.fill('get -w /mar');
  await input.press('Tab');
  await input.press('Enter');
  await expect(output).toContainText(/get -w \/markup\s*<b>x<\/b>/);
  await enter('set /markup');
  await expect(output).toContainText('Expected: the new data');
  await input.press('ArrowUp');
  await expect(input).toHaveValue('get -w /markup');
  await enter('get /lock/n-1');
  await expect(output).toContainText('The full name is /lock/n-0000000001');
  await enter('delete /markup');
  await expect(output).toContainText('type:NodeDeleted path:/markup');
  expect(await violationsIn(page, { part: '[data-testid=console]' })).toEqual([]);
  await expect(async () => {
    await page.getByTestId('stepBack').click();
    expect(await output.textContent()).not.toContain('path:/markup');
  }).toPass({ intervals: [0] });
  await expect(output).toContainText('Created /markup');
  await input.press('Escape');
  await expect(input).not.toBeFocused();
});

test.describe('on the story page', () => {
  test.use({ storageState: undefined });

  test('the console stands beside the tree, and shows the beginning of a long answer', async ({ page }) => {
    await page.goto('/#scenario=lock-holder-silent');
    const pane = page.getByTestId('console');
    const [view, beside] = [await page.getByTestId('znodes').boundingBox(), await pane.boundingBox()];
    expect(beside.y).toBeCloseTo(view.y, 0);
    expect(beside.x).toBeGreaterThan(view.x + view.width);
    await pane.getByRole('textbox').fill('help');
    await page.keyboard.press('Enter');
    await expect(pane).toContainText('setAcl');
    const [log, help] = [pane.getByRole('log'), pane.locator('pre').last()];
    const topOf = async (part: typeof log): Promise<number> => (await part.boundingBox())?.y ?? 0;
    await expect.poll(async () => (await topOf(help)) - (await topOf(log))).toBeGreaterThanOrEqual(0);
    await pane.getByRole('textbox').fill('ls /');
    await page.keyboard.press('Enter');
    await expect(log).toContainText(/help.*setAcl.*ls \//s);
  });
});

test('the panels, the history and zoo.cfg are accessible, and a wrong zoo.cfg is not lost', async ({ page }) => {
  await page.goto('/#scenario=session-stale-read');
  await expect(stage(page)).toBeVisible();
  await toEnd(page);
  for (const tab of ['log', 'disk']) {
    await page.locator(`#inspector-tab-${tab}`).click();
    expect(await violationsIn(page, { part: '[data-testid=inspector]' }), tab).toEqual([]);
  }
  await page.setViewportSize(upright.viewport);
  await page.getByTestId('open-menu').click();
  await expect(page.getByTestId('tool-consistency')).toHaveText('Consistency1');
  await page.getByTestId('tool-consistency').click();
  const history = page.getByTestId('dialog-consistency');
  await expect(history).toContainText('sequentially consistent, but not linearizable');
  await expect(history).toContainText('It missed “set /x new”');
  expect(await violationsIn(page, { part: '[data-testid=dialog-consistency]' })).toEqual([]);
  await page.keyboard.press('Escape');
  await page.getByTestId('open-overview-zoo-cfg').click();
  const editor = page.getByTestId('dialog-zoo-cfg');
  await editor.getByRole('textbox').fill('server.8=a:1:2\nserver.9=b');
  await page.keyboard.press('Escape');
  await page.reload();
  await page.getByTestId('open-overview-zoo-cfg').click();
  await expect(editor).toContainText('Line 2: “b” does not fit.');
  expect(await violationsIn(page, { part: '[data-testid=dialog-zoo-cfg]' })).toEqual([]);
  await editor.getByRole('textbox').fill('server.8=a:1:2\nserver.9=b:1:2\ndataDir=d\ninitLimit=5\nsyncLimit=2');
  await editor.getByRole('button', { name: 'Start this cluster' }).click();
  await expect(stage(page).locator('[data-process="S9"]')).toBeVisible();
});

test('an exported picture has the tree, and the colours of the cards', async ({ page }) => {
  await page.goto('/#scenario=session-stale-read');
  await expect(stage(page)).toBeVisible();
  await toEnd(page);
  await openExport(page);
  await chooseFigure(page, 'screen');
  const { text } = await saved(page, 'svg');
  expect(text).toContain('>zookeeper');
  // Without its style sheet, a card has no fill, and SVG paints it black.
  expect(text).not.toMatch(/<rect(?![^>]* fill=)/);
});
