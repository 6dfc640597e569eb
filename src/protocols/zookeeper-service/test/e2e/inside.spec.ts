import { resize, server, stage, toEnd } from '../../../../../e2e/ensemble-page';
import { leastSideways, leastUpright, tapInSight, upright } from '../../../../../e2e/phones';
import { expect, test } from '../../../../../e2e/test';

const counted = '/#scenario=main-leader-dies&step=186&view=inside';

test('Inside follows the playhead in both directions, and keeps a chosen sheet', async ({ page }) => {
  await page.goto(counted);
  const inside = page.getByTestId('inside');
  await expect(inside).toContainText('majority for S4');
  await inside.getByRole('button', { name: 'FastLeaderElection: recvset' }).first().press('Enter');
  await expect(inside.getByRole('status')).toContainText('one vote from each voter');
  await page.keyboard.press('Escape');
  await expect(inside.getByRole('status')).toBeEmpty();
  await page.keyboard.press('ArrowLeft');
  await expect(inside).not.toContainText('majority for S4');
  await inside.getByRole('tab', { name: 'Votes' }).click();
  await page.keyboard.press('End');
  await expect(inside).toContainText('decided for S4');
  await inside.getByRole('checkbox', { name: 'Auto' }).check();
  await expect(inside).not.toHaveAttribute('data-sheet', 'votes');
});

test('Sessions and Watches offer to add a client, and then show it', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(counted);
  const inside = page.getByTestId('inside');
  const add = inside.getByRole('button', { name: 'Add a client' });
  await inside.getByRole('tab', { name: 'Watches' }).click();
  await expect(add).toBeVisible();
  await page.keyboard.press('End');
  await inside.getByRole('tab', { name: 'Sessions' }).click();
  await add.click();
  await expect(server(page, 'C1')).toBeVisible();
  await toEnd(page);
  await expect(inside).toHaveAttribute('data-sheet', 'sessions');
  await expect(inside).toContainText('C1');
  await expect(inside.getByRole('tab')).toHaveCount(6);
});

test('if no client can join, Watches offers another cluster', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/#scenario=ops-3-two-quorums&step=20&view=inside');
  const inside = page.getByTestId('inside');
  await inside.getByRole('tab', { name: 'Watches' }).click();
  await inside.getByRole('button', { name: 'Add a client' }).click();
  await expect(inside.getByRole('alert')).toBeVisible();
  await inside.getByRole('button', { name: /cluster/ }).click();
  await expect(inside.locator('.inside-sheet')).toBeVisible();
  await expect(inside).toHaveAttribute('data-sheet', 'watches');
});

test.describe('on a phone', () => {
  test.use(leastUpright);

  test('Inside replaces the cards but not their buttons', async ({ page }) => {
    await page.goto(counted);
    await expect(page.getByTestId('inside')).toContainText('3 ✓');
    await expect(stage(page)).toBeHidden();
    for (const id of ['act-write', 'act-restore', 'act-split', 'act-kill', 'when'])
      await expect(page.locator('.story-shortcuts').getByTestId(id)).toBeInViewport({ ratio: 0.98 });
    await tapInSight(page.getByTestId('more-views'));
    await tapInSight(page.getByTestId('view-logs'));
    await expect(stage(page)).toBeVisible();
  });

  test('a note leaves its part in sight', async ({ page }) => {
    await page.goto('/#scenario=lock-in-line&step=200&view=inside');
    const inside = page.getByTestId('inside');
    await inside.getByRole('combobox').selectOption({ label: 'Requests' });
    for (const name of ['ClientCnxn.outgoingQueue', 'FinalRequestProcessor']) {
      const part = inside.getByRole('button', { name }).first();
      await part.scrollIntoViewIfNeeded();
      await tapInSight(part);
      const note = inside.locator('.inside-detail');
      for (const each of [note, part]) await expect(each).toBeInViewport({ ratio: 0.9 });
      const box = await part.boundingBox();
      expect((await note.boundingBox()).y).toBeGreaterThanOrEqual(box.y + box.height - 2);
      await tapInSight(note.getByRole('button'));
    }
  });
});

const lesson = '/#lesson=electing-a-leader&stop=ballot-boxes';

test('the text of a sheet is large enough on each screen', async ({ page }) => {
  for (const { name, link, width, height, least, isPresented } of [
    { name: 'Play on a low laptop', link: counted, width: 1366, height: 650, least: 13 },
    { name: 'a lesson on a low laptop', link: lesson, width: 1366, height: 650, least: 13 },
    { name: 'Play on a phone held sideways', link: counted, ...leastSideways.viewport, least: 12 },
    { name: 'a lesson on a phone', link: lesson, ...upright.viewport, least: 13 },
    { name: 'a presented run', link: counted, width: 1280, height: 720, least: 15, isPresented: true },
  ])
    await test.step(name, async () => {
      await resize(page, { width, height });
      await page.goto(link);
      // Play and the lesson take turns, so the last sheet is gone.
      await expect(page.getByTestId('lesson')).toHaveCount(link === lesson ? 1 : 0);
      if (isPresented) {
        await page.getByRole('button', { name: 'Present', exact: true }).click();
        await expect(page.getByTestId('story')).toHaveAttribute('data-kind', 'projector');
      }
      const label = page.getByTestId('inside').getByText('from S1', { exact: true });
      const pixels = (text) => Number(text.getAttribute('font-size')) * text.getScreenCTM().a;
      await expect.poll(() => label.evaluate(pixels)).toBeGreaterThanOrEqual(least);
    });
});
