import { violationsIn } from './accessibility';
import {
  command,
  inWorkbench,
  leaders,
  openPage,
  picture,
  server,
  showLink,
  showView,
  stage,
  toEnd,
} from './ensemble-page';
import { expect, type Page, test } from './test';

test.use(inWorkbench);

/** A part of the page that the tour of reading.spec.ts does not visit: how to open it, and what to check. */
interface View {
  readonly name: string;
  readonly part: string;
  readonly open: (page: Page) => Promise<void>;
}

const views: readonly View[] = [
  { name: 'sharing', part: '[data-testid=dialog-export]', open: (page) => showLink(page) },
  { name: 'run until', part: '[data-testid=dialog-stops]', open: (page) => page.getByTestId('stops').click() },
  {
    name: 'the properties',
    part: '[data-testid=invariants]',
    open: (page) => page.getByTestId('invariants').getByRole('button').click(),
  },
  {
    name: 'a state and its ways out',
    part: '[data-testid=states]',
    open: async (page) => {
      await showView(page, 'states');
      await page.getByTestId('states').getByRole('button').first().press('Enter');
    },
  },
  {
    name: 'the whole explanation of a step',
    part: '[data-testid=why]',
    open: (page) => page.getByTestId('why').getByText('More').click(),
  },
  {
    name: 'the sides of a partition',
    part: '[data-testid=dialog-partition]',
    open: (page) => page.keyboard.press('p'),
  },
  {
    name: 'the menu of a process',
    part: '[data-testid=menu]',
    open: async (page) => {
      await server(page, 'S2').click();
      await page.locator('[data-verb="more"]').click();
    },
  },
  {
    name: 'the suggestions for a command',
    part: '.command-form',
    open: (page) => page.getByTestId('command-input').fill('cr'),
  },
];

test('the tools have no accessibility problem', async ({ page }) => {
  await openPage(page);
  await toEnd(page);
  for (const { name, part, open } of views) {
    await open(page);
    expect.soft(await violationsIn(page, { part }), name).toEqual([]);
    await page.keyboard.press('Escape');
  }
});

test('a screen reader reaches processes, events and logs', async ({ page }) => {
  await openPage(page);
  await toEnd(page);
  await command(page, 'S1 create /walked "x"');
  await command(page, 'run until committed');
  await page.getByTestId('command-input').press('Escape');
  await expect(page.getByTestId('events').getByRole('option', { selected: true })).toHaveText(/S\d → S5.*committed/);
  await leaders(page).click();
  await page.getByTestId('inspector').getByRole('tab', { name: 'Log' }).click();
  await expect(page.getByTestId('inspector').getByRole('tabpanel')).toMatchAriaSnapshot(`
    - table:
      - rowgroup:
        - row:
          - columnheader
      - rowgroup:
        - row /1\\.1/
  `);
});

test('with reduced motion, the run shows steps without moving messages', async ({ page }) => {
  await openPage(page);
  await page.getByTestId('speed').selectOption('4');
  await page.keyboard.press(' ');
  const pictures = new Map<string, string>();
  for (let i = 0; i < 60; i++) {
    const before = (await stage(page).getAttribute('data-step')) ?? '';
    const now = await picture(page);
    // The run may have continued in between.
    if ((await stage(page).getAttribute('data-step')) !== before) continue;
    expect(now).toBe(pictures.get(before) ?? now);
    pictures.set(before, now);
  }
  await page.keyboard.press(' ');
  expect(pictures.size).toBeGreaterThan(2);
});
