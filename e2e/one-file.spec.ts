import { readFileSync } from 'node:fs';
import { samplePdf } from '../src/features/course/ui/pdf/pdf-fixture';
import { packLecture } from '../src/features/lecture/model/lecture-link';
import { claim, leaderName, leaders, notice, pressInHeader, server, showLink, toEnd } from './ensemble-page';
import { openExport, pngSize, saved } from './export-files';
import { openGbkFile } from './gbk-file';
import { htmlWith, onDisk, pdfLecture, tryWholeFile } from './html-files';
import { gradeRows } from './stored-work';
import { fullTest, expect as quickly, test } from './test';

const expect = quickly.configure({ timeout: 60_000 });
const run = '#scenario=main-job';

test.use({ reducedMotion: 'reduce', actionTimeout: 60_000, newContext: true });

/** Collects errors, what the policy has blocked, and requests for anything but a document or its own parts. */
function troublesOf(page) {
  const troubles = [];
  page.on('pageerror', (error) => troubles.push(error.message));
  page.on('console', (message) => message.type() === 'error' && troubles.push(message.text()));
  page.on('request', (request) => {
    if (!request.isNavigationRequest() && !/^(blob|data):/.test(request.url())) troubles.push(request.url());
  });
  return troubles;
}

async function killLeader(page) {
  await expect(leaders(page)).toHaveCount(1);
  const name = await leaderName(page);
  await server(page, name).click();
  await page.locator('[data-verb=crash]').click();
  await expect(server(page, name)).toHaveAttribute('data-life', 'down');
  return name;
}

async function saveFile(page, name) {
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId('share-file').click()]);
  return onDisk(readFileSync(await download.path()), name);
}

const choosePdf = (page) =>
  page
    .getByTestId('lecture-pdf')
    .setInputFiles({ name: 'week.pdf', mimeType: 'application/pdf', buffer: samplePdf({ pages: 1 }) });

test('a student uses a lecture and does homework offline, and the lecturer grades it', async ({ page, browser }) => {
  await page.addInitScript(() => Object.assign(Math, { random: () => 1.5e-6 }));
  await page.goto('/#teach');
  await choosePdf(page);
  await page.getByTestId('lecture-add-run').click();
  await expect(leaders(page)).toHaveCount(1);
  await page.getByTestId('add-to-lecture').click();
  await page.getByTestId('lecture-take').click();
  await page.getByTestId('lecture-give').click();
  const lecture = await saveFile(page, 'lecture.html');
  await page.keyboard.press('Escape');
  await page.goto('/#homework');
  await page.getByText(/^Electing a leader \(/).click();
  await page.getByLabel('How does ZooKeeper elect a leader?').first().check();
  const homework = await saveFile(page, 'homework.html');
  // Saving the file must be enough for the browser to remember the homework.
  await page.getByLabel('How does ZooKeeper elect a leader?').first().uncheck();

  const student = await browser.newPage({ offline: true });
  const troubles = troublesOf(student);
  await student.goto(lecture);
  await expect(student.getByTestId('pdf-page')).toHaveAttribute('data-state', 'drawn');
  await student.locator('[data-stop="2"]').getByRole('heading').click();
  await killLeader(student);
  await student.goto(homework);
  await student.getByTestId('study-student').fill('Ann');
  await student.getByTestId('study-begin').click();
  // The dead server never leads.
  await student.getByTestId('study-option').filter({ hasText: 'S5' }).click();
  await student.reload();
  await student.getByRole('button', { name: /Largest live id/ }).click();
  await student.getByTestId('study-hand-in').click();
  const code = await student.getByTestId('share-code').inputValue();
  expect(troubles).toEqual([]);
  await student.close();

  await page.getByTestId('study-codes').fill(code);
  await page.getByTestId('study-grade-codes').click();
  await expect.poll(() => gradeRows(page)).toEqual(['Ann ✗ 0']);

  // The file itself grades too, but other local files must not find the grades.
  const asksFirst = () => page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })));
  const link = /#study=[\w-]+/.exec(readFileSync(new URL(homework), 'utf8').split('id="ensemble-content"')[1])[0];
  await page.goto(`${homework}#homework`);
  await page.getByTestId('study-codes').fill(`${link}\n${code}`);
  await page.getByTestId('study-grade-codes').click();
  await expect.poll(() => gradeRows(page)).toEqual(['Ann ✗ 0']);
  page.on('dialog', (dialog) => dialog.accept());
  await page.reload();
  await expect.poll(() => gradeRows(page)).toEqual(['Ann ✗ 0']);
  await expect.poll(asksFirst).toBe(true);
  await page.getByTestId('study-delete-grades').click();
  await page.getByTestId('bin-undo').waitFor();
  expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain('ENSHW');
  await page.getByTestId('bin-undo').click();
  await expect.poll(() => gradeRows(page)).toEqual(['Ann ✗ 0']);
});

test('a file shows its PDF, runs each worker and exports, without a request', async ({ page }) => {
  test.slow();
  const troubles = troublesOf(page);
  await page.goto(onDisk(pdfLecture()));
  await tryWholeFile({ until: (expression) => untilIn(page, expression) });
  expect(troubles).toEqual([]);
});

async function untilIn(page, expression) {
  let value = null;
  const look = async () => {
    value = (await page.evaluate(expression)) || null;
    return value;
  };
  await expect.poll(look, expression).not.toBeNull();
  return value;
}

fullTest('a run keeps its acts in a reload, in another file and in pictures, and has notes', async ({ page }) => {
  const troubles = troublesOf(page);
  await page.goto(`${onDisk(htmlWith(run))}?embed=1`);
  await expect(page.locator('html')).toHaveAttribute('data-kept');
  await expect(page.locator('#preview')).toHaveCount(0);
  await toEnd(page);
  const dead = server(page, await killLeader(page));
  await page.reload();
  await expect(dead).toHaveAttribute('data-life', 'down');

  await openExport(page);
  expect(String((await saved(page, 'svg')).bytes)).toContain('data:font/woff2');
  expect(pngSize((await saved(page, 'png')).bytes)[0]).toBeGreaterThan(500);
  expect(String((await saved(page, 'html')).bytes)).not.toMatch(/file:\/|blob:/);
  await page.keyboard.press('Escape');

  await showLink(page);
  await page.goto(await saveFile(page, 'again.html'));
  await expect(dead).toHaveAttribute('data-life', 'down');
  await page.keyboard.press('s');
  const [notes] = await Promise.all([page.waitForEvent('popup'), page.getByTestId('presenter-notes').press('Enter')]);
  await expect(notes.getByTestId('notes-now')).toContainText(await claim(page).textContent());
  expect(troubles).toEqual([]);
});

fullTest(
  'a file has formulas, lessons, encodings, the search and Chinese, and says what it cannot do',
  async ({ page }) => {
    const troubles = troublesOf(page);
    const file = onDisk(
      htmlWith(`#lecture=${packLecture('---\ntitle: Week 3\n---\n\n## slide: Quorums\n\n$$\n2f+1\n$$\n')}`),
    );
    await page.goto(file);
    await expect(page.locator('math').first()).toBeVisible();
    await expect(page).toHaveTitle(/Week 3/);
    await pressInHeader(page, 'open-teach');
    await choosePdf(page);
    await expect(page.getByText('This HTML file has no PDF reader')).toBeVisible();
    await page.getByTestId('teach-homework').click();
    await expect(page.getByText('keeps new grades and pasted codes only until you close the tab')).toBeVisible();
    await page.goto(`${file}#join`);
    await expect(page.getByText('Live votes need a server')).toBeVisible();
    await expect(page.getByTestId('teach-class')).toHaveCount(0);
    await page.goto(`${file}#trace=a.json`);
    await expect(notice(page)).toContainText('This HTML file cannot load a.json');
    await openGbkFile(page);
    await pressInHeader(page, 'language-zh-CN');
    await page.goto(`${file}#lesson=figure-8`);
    await expect(page.getByTestId('lesson')).toContainText('日志');
    await page.getByTestId('open-picker').click();
    await page.getByTestId('find').fill('main-job');
    await expect(page.getByTestId('scenario-main-job')).toBeVisible();
    expect(troubles).toEqual([]);
  },
);

test('a file says that it is cut off or changed, or that the browser is too old', async ({ page }) => {
  const html = htmlWith(run);
  for (const [i, text] of [html.slice(0, 3_000_000), html.replace(run, '#scenario=main-jab')].entries()) {
    await page.goto(onDisk(text, `${i}.html`));
    await expect(page.getByRole('alert')).toContainText('incomplete or damaged');
  }
  await page.addInitScript('delete Array.prototype.toSorted');
  await page.goto(onDisk(html));
  await expect(page.getByRole('alert')).toContainText('too old');
});

fullTest('in the frame of a course system, a file works or says to download it', async ({ page }) => {
  const errors = [];
  page.on('pageerror', (error) => errors.push(error.message));
  const frame = page.frameLocator('iframe');
  // Mail programs can change the ends of lines.
  const body = pdfLecture().replaceAll('\n', '\r\n');
  await page.route('**/week.html*', (route) => route.fulfill({ contentType: 'text/html', body }));
  const show = async (sandbox) => {
    const body = `<iframe ${sandbox} src="week.html?embed=1" width="1300" height="800"></iframe>`;
    await page.route('**/course', (route) => route.fulfill({ contentType: 'text/html', body }));
    await page.goto('/course');
  };
  await show('sandbox');
  await expect(frame.getByText('If this text stays, download the file')).toBeVisible();
  await show('sandbox="allow-scripts"');
  await expect(frame.getByTestId('pdf-page')).toHaveAttribute('data-state', 'drawn');
  await expect(frame.getByTestId('sandboxed')).toContainText('Download the file');
  await show('');
  await expect(frame.getByTestId('pdf-page')).toHaveAttribute('data-state', 'drawn');
  await expect(frame.getByTestId('sandboxed')).toHaveCount(0);
  expect(errors).toEqual([]);
});

test('the file of a run with a crash has the cluster and the fault in its title', async ({ page }) => {
  await page.goto('/#scenario=raft-healthy');
  await toEnd(page);
  const name = await killLeader(page);
  await showLink(page);
  await page.goto(await saveFile(page, 'crash.html'));
  await expect(page.getByTestId('open-runs')).toContainText('Raft');
  await expect(page).toHaveTitle(`Raft, five servers: ${name} dies`);
});
