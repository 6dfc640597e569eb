import { upright } from './phones';
import { expect, type Locator, type Page, test } from './test';

/** Opens the story without motion, so that it stands where a key has put it. */
async function openStory(page: Page): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/');
  await expect(claim(page)).toBeVisible();
  await page.keyboard.press('End');
  await expect(claim(page)).toContainText('kill the leader');
}

async function openBench(page: Page): Promise<void> {
  await openStory(page);
  await page.keyboard.press('d');
  await expect(page.getByTestId('workbench-page')).toBeVisible();
}

/** The story, while proposals of the leader S5 are in flight. */
async function openBusy(page: Page): Promise<void> {
  await openStory(page);
  await page.keyboard.press('w');
  // The first act waits until the rest of the page has loaded.
  await expect(claim(page)).not.toContainText('kill the leader');
  await page.keyboard.press('End');
  for (let i = 0; i < 4; i++) await page.keyboard.press('ArrowLeft');
  await expect(claim(page)).toContainText('A client asks S5');
  await expect(message(page)).toHaveAccessibleName('PROPOSAL 1.2: create /a from S5 to S1');
}

const claim = (page: Page): Locator => page.getByTestId('claim');
const menu = (page: Page): Locator => page.getByTestId('menu');
const act = (page: Page, name: string): Locator => menu(page).locator(`[data-menu-item="${name}"]`);
const undo = (page: Page): Locator => page.locator('.verbs-undo');
/** The button on the current message. */
const message = (page: Page): Locator => page.getByTestId('sky-message');

/** Presses the proposal to S2, moves the pointer and waits for the label. */
async function pull(page: Page, by: { readonly x: number; readonly y: number }, label: string | RegExp): Promise<void> {
  // The keyboard finds it among the dots. The pointer must then take it without that help.
  await message(page).focus();
  while (!(await message(page).getAttribute('aria-label'))?.endsWith('to S2')) await page.keyboard.press('ArrowDown');
  const box = await message(page).boundingBox();
  await page.keyboard.press('ArrowUp');
  await expect(message(page)).toHaveAccessibleName(/to S1$/);
  await message(page).blur();
  if (box === null) throw new Error('a proposal is on the stage');
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + by.x, y + by.y, { steps: 4 });
  await expect(page.getByTestId('sky-pull')).toContainText(label);
}

test('the menu of a process works with the keyboard, and the space bar only plays', async ({ page }) => {
  await openStory(page);
  await page.locator('[data-process="S2"]').focus();
  await page.keyboard.press('Enter');
  const more = page.locator('[data-verb="more"]');
  await more.focus();
  await page.keyboard.press('Enter');
  await expect(act(page, 'pause')).toBeFocused();
  await page.keyboard.press(' ');
  await expect(menu(page)).toHaveCount(0);
  await expect(page.getByTestId('play')).toHaveAccessibleName('Pause');
  await expect(page.locator('[data-process="S2"]')).toHaveAttribute('data-life', 'up');
  await page.keyboard.press(' ');

  await page.keyboard.press('Enter');
  await expect(act(page, 'pause')).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(menu(page)).toHaveCount(0);
  await expect(more).toBeFocused();

  await page.keyboard.press('Enter');
  await expect(menu(page).locator('button, input, select')).toHaveCount(6);
  await page.keyboard.type('cc');
  await expect(act(page, 'links')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(act(page, 'cutTo').first()).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(undo(page)).toContainText('cut S2 S1');
  await expect(page.locator('[data-process="S2"]')).toBeFocused();
  await page.keyboard.press(' ');
  await expect(more).toHaveCount(0);
});

test('in the Workbench, the menu of a process takes a factor', async ({ page }) => {
  await openBench(page);
  await page.locator('[data-process="S2"]').click();
  await page.locator('[data-verb="more"]').click();
  await act(page, 'slowerDisk').focus();
  await page.keyboard.press('Tab');
  await page.keyboard.type('25');
  await expect(act(page, 'slowerDisk')).toContainText('slow disk S2 25x');
  await page.keyboard.press('Enter');
  await expect(undo(page)).toContainText('slow disk S2 25x');
});

test('after an act, a click on the process stops time and shows its verbs again', async ({ page }) => {
  await openStory(page);
  const leader = page.locator('[data-process="S5"]');
  await leader.click();
  await page.locator('[data-verb="isolate"]').click();
  await expect(undo(page)).toBeVisible();
  await expect(page.getByTestId('play')).toHaveAccessibleName('Pause');
  await leader.click();
  await expect(page.getByTestId('play')).toHaveAccessibleName('Play');
  await page.locator('[data-verb="write"]').click();
  await page.getByRole('textbox', { name: 'Path' }).press('Enter');
  await expect(undo(page)).toContainText('write to S5');
});

test('a request begins with an example, and a wrong one says what is expected and is not lost', async ({ page }) => {
  await openBench(page);
  await page.locator('[data-process="S5"]').click();
  await page.locator('[data-verb="more"]').click();
  const field = page.getByTestId('request-form').getByRole('textbox');
  await expect(field).toHaveValue('/a "x"');
  await field.fill('/a x y');
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('notice')).toContainText('Expected');
  await expect(field).toHaveValue('/a x y');
  await field.fill('/mine');
  await page.keyboard.press('Enter');
  await expect(claim(page)).toContainText('create /mine');
});

test('the keyboard reaches every message and its menu', async ({ page }) => {
  await openBusy(page);
  await message(page).focus();
  await page.keyboard.press('ArrowDown');
  await expect(message(page)).toHaveAccessibleName('PROPOSAL 1.2: create /a from S5 to S2');
  await expect(message(page)).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(menu(page).getByTestId('message-fields')).toContainText('zxid 1.2');
  await expect(act(page, 'duplicateStream')).toContainText('TCP never delivers a message twice');
});

test('a heartbeat of the living cluster waits while its fields are read, and can be lost', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto('/#scenario=raft-election');
  await expect(page.locator('[data-wire="whole"]')).toHaveCount(4);
  await page.keyboard.press('End');
  await page.keyboard.press('ArrowLeft');
  await page.getByTestId('play').click();
  await expect(claim(page)).toContainText('Your turn', { timeout: 20_000 });
  // A locator would wait for the message to stand still.
  await page.waitForFunction(() => {
    const button = document.querySelector<HTMLElement>('.sky-current[aria-label^="AppendEntries, term"]');
    button?.click();
    return button !== null;
  });
  await expect(menu(page).getByRole('term')).toHaveText([
    'term',
    'prevLogIndex',
    'prevLogTerm',
    'entries',
    'leaderCommit',
  ]);
  await expect(page.getByTestId('play')).toHaveAccessibleName('Play');
  await act(page, 'drop').click();
  await expect(undo(page)).toContainText('drop AppendEntries');
});

test('a message that is dragged back is delayed, and Escape cancels', async ({ page }) => {
  await openBusy(page);
  await pull(page, { x: 100, y: 0 }, '15 ms later');
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('sky-pull')).toHaveCount(0);
  await page.mouse.up();
  await expect(undo(page)).toHaveCount(0);
  await pull(page, { x: 100, y: 0 }, '15 ms later');
  await page.mouse.up();
  await expect(undo(page)).toContainText('delay PROPOSAL S5 -> S2 1.2 by 15ms');
});

test('a message that is dragged up is lost', async ({ page }) => {
  await openBusy(page);
  await pull(page, { x: 0, y: -70 }, /closes its connection/);
  await page.mouse.up();
  await expect(claim(page)).toContainText('A message from S5 to S2 is lost');
});

/** The cards from left to right, and a bar for each cut. */
const rowIn = (page: Page): Promise<string> =>
  page.locator('.card, .scissors[data-cut]').evaluateAll((parts) =>
    parts
      .toSorted((a, b) => a.getBoundingClientRect().x - b.getBoundingClientRect().x)
      .map((part) => part.getAttribute('data-process') ?? '|')
      .join(' '),
  );

async function middleOf(part: Locator): Promise<{ readonly x: number; readonly y: number }> {
  const { x = 0, y = 0, width = 0, height = 0 } = (await part.boundingBox()) ?? {};
  return { x: x + width / 2, y: y + height / 2 };
}

test('a stroke, a click and the keys cut the network and move a card, each as one act', async ({ page }) => {
  await openStory(page);
  const expectRow = (row: string) => expect.poll(() => rowIn(page)).toBe(row);
  const scissors = page.getByRole('button', { name: 'Cut the network between S2 and S3' });
  const gap = await middleOf(scissors);
  await expect(scissors).toHaveCSS('opacity', '0');
  await page.mouse.move(gap.x, gap.y - 60);
  await expect(scissors).toHaveCSS('opacity', '1');
  await page.mouse.move(gap.x - 20, gap.y - 200);
  await page.mouse.down();
  await page.mouse.move(gap.x + 10, gap.y, { steps: 3 });
  await page.mouse.up();
  await expectRow('S1 S2 | S3 S4 S5');
  await page.locator('[data-process="S4"]').dragTo(page.locator('[data-process="S2"]'));
  await expectRow('S1 S2 S4 | S3 S5');
  await expect(undo(page)).toHaveText('Undo: move S4');
  await page.keyboard.press('z');
  await expectRow('S1 S2 | S3 S4 S5');
  await page.locator('[data-process="S2"]').press('>');
  await expectRow('S1 | S2 S3 S4 S5');
  await page.keyboard.press('p');
  await expect(page.getByRole('button', { name: 'Cut the network between S2 and S3' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expectRow('S1 | S2 | S3 S4 S5');
  await page.getByRole('button', { name: 'Heal the network between S1 and S2' }).click();
  await expectRow('S1 S2 | S3 S4 S5');
});

test('a dead card restarts its server', async ({ page }) => {
  await openStory(page);
  const [card, restart] = [page.locator('[data-process="S5"]'), page.getByRole('button', { name: 'Restart S5' })];
  await page.keyboard.press('k');
  await card.click();
  await expect(page.locator('[data-verb="start"]')).toHaveText('Restart');
  await restart.press('Enter');
  await expect(card).toHaveAttribute('data-life', 'up');
  await expect(page.getByTestId('verbs')).toHaveCount(0);
  await expect(restart).toHaveCount(0);
  await expect(page.locator('.card:focus')).toHaveCount(1);
});

test('in the Workbench, a dialog splits the network into any groups', async ({ page }) => {
  await openBench(page);
  await page.keyboard.press('p');
  const dialog = page.getByTestId('dialog-partition');
  await dialog.getByRole('group', { name: 'S1' }).getByLabel('Side 3').check();
  await expect(dialog).toContainText('partition S2 S3 / S4 S5 / S1');
  await dialog.getByRole('button', { name: 'Split' }).click();
  await expect(dialog).toHaveCount(0);
  await expect(claim(page)).toContainText('The network splits');
});

test('a press on the sign at a cut explains it, and offers to heal the network', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/#scenario=rec-5&step=162');
  await page.getByTestId('held').click();
  await expect(page.getByTestId('menu')).toContainText('wait here until the network heals');
  await page.getByRole('button', { name: 'Heal the network', exact: true }).click();
  await expect(page.getByTestId('held')).toHaveCount(0);
});

test.describe('by touch', () => {
  test.use(upright);

  test('a finger cuts the network, and drags a card across the cut', async ({ page }) => {
    await openStory(page);
    const scissors = page.getByRole('button', { name: 'Cut the network between S2 and S3' });
    await expect(scissors).toHaveCSS('pointer-events', 'none');
    await page.locator('[data-process="S1"]').tap();
    await page.locator('[data-verb="isolate"]').tap();
    await expect(scissors).toHaveCSS('opacity', '1');
    await scissors.tap();
    await page.getByRole('button', { name: 'Heal the network between S1 and S2' }).tap();
    await expect.poll(() => rowIn(page)).toBe('S1 S2 | S3 S4 S5');
    const from = await middleOf(page.locator('[data-process="S3"]'));
    const finger = await page.context().newCDPSession(page);
    await finger.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [from] });
    for (const by of [40, 90])
      await finger.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [{ ...from, x: from.x - by }] });
    await finger.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await expect.poll(() => rowIn(page)).toBe('S1 S2 S3 | S4 S5');
  });

  test('a finger opens the menus of a process and of a message', async ({ page }) => {
    await openBusy(page);
    const proposal = await page.locator('[data-type="PROPOSAL"]').first().boundingBox();
    await page.touchscreen.tap((proposal?.x ?? 0) + 20, (proposal?.y ?? 0) + 4);
    await expect(act(page, 'deliverNow')).toContainText('deliver PROPOSAL');
    await page.keyboard.press('Escape');

    await page.locator('[data-process="S1"]').tap();
    await page.locator('[data-verb="more"]').tap();
    const box = await menu(page).boundingBox();
    expect(box?.width).toBe(390);
    const headline = await claim(page).boundingBox();
    expect(box.y).toBeGreaterThan(headline.y + headline.height);
    await act(page, 'pause').tap();
    await expect(undo(page)).toContainText('pause S1');
  });
});
