import { readFileSync, writeFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { branchCount, command, exported, inWorkbench, openPage, pick, server, stage, toEnd } from './ensemble-page';

test.use(inWorkbench);

/** What the page shows: its step, its time and its servers, as text. */
async function shown(page: Page): Promise<readonly string[]> {
  return [
    await page.getByTestId('step-count').innerText(),
    await page.getByTestId('time').innerText(),
    ...(await stage(page).locator('[data-process]').allTextContents()),
  ];
}

async function sharedLink(page: Page): Promise<string> {
  await page.getByTestId('open-share').click();
  const field = page.getByTestId('share-link');
  await expect(field).toHaveValue(/#/);
  const link = await field.inputValue();
  await page.keyboard.press('Escape');
  return link;
}

/** Waits until the browser has saved everything. */
const isKept = (page: Page): Promise<void> => expect(page.locator('html')).toHaveAttribute('data-kept');

/** Performs several kinds of acts, some of them in the past. */
async function severalActs(page: Page): Promise<void> {
  await toEnd(page);
  for (let i = 0; i < 2; i++) {
    await command(page, `S${(i % 5) + 1} create /n${i} "value ${i}"`);
    await command(page, `cut S1 S${(i % 4) + 2}`);
    await command(page, 'run 20ms');
    await command(page, 'heal');
    await command(page, `slow S${(i % 5) + 1} 3x`);
  }
  await page.getByTestId('stepBack').click();
  for (let i = 0; i < 3; i++) await page.keyboard.press('Shift+ArrowLeft');
  await command(page, 'S2 create /late "x"');
}

test('a link opens exactly the same picture', async ({ page, context }) => {
  await openPage(page);
  await severalActs(page);
  await page.getByTestId('stepBack').click();
  const before = await shown(page);
  const branches = await branchCount(page);
  expect(branches).toBeGreaterThan(1);
  const link = await sharedLink(page);

  const other = await context.newPage();
  await other.goto(link);
  await expect(stage(other)).toBeVisible();
  expect(await shown(other)).toEqual(before);
  expect(await branchCount(other)).toBe(branches);
  // The page now saves the run, so a reload must not open the link again.
  await expect.poll(() => new URL(other.url()).hash).toBe('');
});

test('a link to a moment of a scenario is easy to read and type', async ({ page }) => {
  await page.goto('/#scenario=main-leader-dies&step=40');
  await expect(stage(page)).toHaveAttribute('data-step', '39');
});

test('a link that was cut off shows an error, and the page still works', async ({ page }) => {
  await page.goto('/#run=1.AAAA');
  await expect(page.getByTestId('notice')).toContainText(/incomplete/);
  await expect(page.locator('[data-process]').first()).toBeVisible();
});

test('the embedding code contains the link', async ({ page }) => {
  await openPage(page);
  await page.getByTestId('open-share').click();
  await page.getByTestId('dialog-share').getByRole('checkbox', { name: 'Inspector' }).check();
  const element = await page.getByTestId('share-iframe').inputValue();
  expect(element).toMatch(/^<iframe src="http[^"]*\?embed&amp;panels=stage,tape,inspector#scenario=main-job/);
});

test('the run, its branches, the playhead and the language survive a reload', async ({ page }) => {
  await openPage(page);
  await toEnd(page);
  await page.keyboard.press('k');
  await command(page, 'run settled');
  await page.getByTestId('stepBack').click();
  await page.keyboard.press('Shift+ArrowLeft');
  await command(page, 'isolate S1');
  await page.getByTestId('language-zh-CN').click();
  await expect(page.getByTestId('step-count')).toContainText('步');
  const before = await shown(page);
  await isKept(page);
  await page.reload();
  await expect(page.getByTestId('step-count')).toContainText('步');
  expect(await shown(page)).toEqual(before);
  expect(await branchCount(page)).toBe(2);
});

for (const leave of ['reload', 'close'] as const) {
  test(`an act survives a ${leave} right after it`, async ({ page, context }) => {
    await openPage(page);
    await isKept(page);
    await toEnd(page);
    await page.keyboard.press('k');
    await page[leave]();
    const next = leave === 'close' ? await context.newPage() : page;
    await next.goto('/');
    await expect(stage(next).locator('[data-life="down"]')).toHaveCount(1);
  });
}

test('the page moves runs from the database of older versions into local storage', async ({ page }) => {
  await openPage(page);
  await isKept(page);
  const runKeys = () => page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith('ensemble.run:')));
  const names = await runKeys();
  expect(names).toHaveLength(1);
  await page.evaluate(async ([name = '']) => {
    const request = indexedDB.open('ensemble-runs');
    request.onupgradeneeded = () => {
      const record = JSON.parse(localStorage.getItem(name) ?? '');
      request.result.createObjectStore('runs').put({ ...record, title: 'old' }, 'run:old');
    };
    await new Promise((resolve) => {
      request.onsuccess = resolve;
    });
    request.result.close();
  }, names);
  await page.reload();
  await expect.poll(runKeys).toContain('ensemble.run:old');
  await expect.poll(() => page.evaluate(() => indexedDB.databases())).toEqual([]);
});

test('two tabs save separate runs', async ({ page, context }) => {
  await openPage(page);
  await toEnd(page);
  await command(page, 'crash S1');
  await isKept(page);
  const second = await context.newPage();
  await openPage(second);
  await toEnd(second);
  await command(second, 'crash S2');
  await isKept(second);
  await Promise.all([page.reload(), second.reload()]);
  await expect(server(page, 'S1')).toHaveAttribute('data-life', 'down');
  await expect(server(page, 'S2')).not.toHaveAttribute('data-life', 'down');
  await expect(server(second, 'S2')).toHaveAttribute('data-life', 'down');
  await expect(server(second, 'S1')).not.toHaveAttribute('data-life', 'down');
});

test('the page still works if storage is blocked, and warns the user', async ({ page }) => {
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  await page.addInitScript(() => {
    const get = () => {
      throw new DOMException('no', 'SecurityError');
    };
    Object.defineProperties(window, { localStorage: { get }, indexedDB: { get } });
  });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/');
  await expect(page.getByTestId('claim')).toBeVisible();
  await page.keyboard.press('End');
  await page.keyboard.press('k');
  await expect(page.getByTestId('claim')).toContainText('S5 dies');
  await expect(page.getByTestId('notice')).toContainText(/does not allow this page to save/);
  expect(errors).toEqual([]);
});

async function openFile(page: Page, path: string): Promise<void> {
  // The browser shows its file dialog only after a key or a click.
  const dialog = page.waitForEvent('filechooser');
  await page.getByTestId('open-picker').click();
  await page.getByTestId('find').fill('open a file');
  await page.keyboard.press('Enter');
  await (await dialog).setFiles(path);
}

test('the user opens an exported trace from the search or by dropping it', async ({ page }, info) => {
  await openPage(page);
  await toEnd(page);
  await page.keyboard.press('k');
  await command(page, 'run settled');
  const trace = await exported(page, 'trace');
  const path = info.outputPath(trace.name);
  writeFileSync(path, trace.text);
  await command(page, 'crash S1');
  expect((await exported(page, 'trace')).text).not.toBe(trace.text);
  await openFile(page, path);
  await expect(page.getByTestId('notice')).toContainText(/has replayed and checked/);
  expect((await exported(page, 'trace')).text).toBe(trace.text);

  await command(page, 'crash S1');
  const dropped = await page.evaluateHandle(
    (text) => {
      const data = new DataTransfer();
      data.items.add(new File([text], 'dropped.trace.json', { type: 'application/json' }));
      return data;
    },
    readFileSync(path, 'utf8'),
  );
  await page.dispatchEvent('body', 'drop', { dataTransfer: dropped });
  await expect(page.getByTestId('notice')).toContainText(/dropped is open/);
  expect((await exported(page, 'trace')).text).toBe(trace.text);
});

test('an edited file shows an error and does not change the run', async ({ page }, info) => {
  await openPage(page);
  await toEnd(page);
  const trace = await exported(page, 'trace');
  const before = await shown(page);
  for (const [name, text, sentence] of [
    ['edited.json', trace.text.replace('"e":"timer"', '"e":"synced"'), /was changed/],
    ['cut.json', trace.text.slice(0, trace.text.length / 2), /incomplete/],
    ['other.json', '{"hello": 1}', /JSON is not a trace/],
    ['page.json', '<html></html>', /web page/],
  ] as const) {
    const path = info.outputPath(name);
    writeFileSync(path, text);
    await openFile(page, path);
    await expect(page.getByTestId('notice')).toContainText(sentence);
    expect(await shown(page)).toEqual(before);
  }
});

test('a changed run stays in the list when its scenario opens again', async ({ page }) => {
  await openPage(page);
  const runs = () => page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith('ensemble.run:')));
  for (const name of ['S1', 'S2', 'S3']) {
    await pick(page, 'main-job');
    await toEnd(page);
    await command(page, `crash ${name}`);
    await expect(server(page, name)).toHaveAttribute('data-life', 'down');
    await isKept(page);
  }
  expect((await runs()).length).toBeGreaterThanOrEqual(3);
});

test('the head of the story leads to the link, the handout and the projector', async ({ page }) => {
  await openPage(page);
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('button', { name: 'Handout and files' }).click();
  await expect(page.getByTestId('dialog-export')).toBeVisible();
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Present' }).click();
  await expect(page.getByTestId('story')).toHaveAttribute('data-kind', 'projector');
});
