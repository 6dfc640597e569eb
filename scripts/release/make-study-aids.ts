import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { shippedLessons } from '../../src/cli/lesson-files';
import { languages } from '../../src/engine/i18n/languages';
import { addressOf } from '../../src/state/page/routes';
import { askQuestion } from '../ask-question';
import type { Made } from './make-lectures';
import { downloadOf, fillStorage, readStorage } from './page';
import { advanceClock } from './repeatable-page';
import { topicBoxes } from './screens';
import type { Visit } from './with-page';

/** What a student keeps for an interview: its date and topics, the questions that were only shown, decks for Anki, and links to stops. */
export async function makeStudyAids(visit: Visit, folder: string): Promise<readonly Made[]> {
  const link = '#practise=all';
  const made = await visit(async (page): Promise<Made[]> => {
    const file = 'files/progress-with-interview.json';
    await planInterview(page);
    await (await downloadOf(page, 'study-save')).saveAs(join(folder, file));
    return [
      { kind: 'interview', name: 'a file', link, file },
      { kind: 'interview', name: 'the storage', link, stored: await readStorage(page) },
    ];
  });
  made.push(...(await visit((page) => lookUp(page, link, folder))));
  for (const language of languages)
    await visit(async (page) => {
      const file = `files/anki-${language}.txt`;
      await fillStorage(page, { localStorage: { 'ensemble.language': language } });
      await page.goto(`/${link}`);
      await (await downloadOf(page, 'study-anki')).saveAs(join(folder, file));
      made.push({ kind: 'anki deck', name: language, link, file });
    });
  for (const { id, stopNames } of shippedLessons()) {
    const links = stopNames.map(([stop]) => addressOf({ screen: 'lesson', id, stop }));
    made.push({ kind: 'stop links', name: id, link: addressOf({ screen: 'lesson', id, stop: 0 }), links });
  }
  return made;
}

/** Sets a date, leaves out the first topic, and asks for the rare questions too. */
export async function planInterview(page: Page): Promise<void> {
  await page.goto('/#practise=all');
  await (await topicBoxes(page)).first().uncheck();
  await page.getByTestId('study-list-all').click();
  await page.keyboard.press('Escape');
  await page.getByTestId('study-interview').click();
  await page.locator('input[type=date]').fill('2027-01-15');
  await page.keyboard.press('Escape');
}

/** Asks to be shown the answer of a question, and again when it returns. */
async function lookUp(page: Page, link: string, folder: string): Promise<Made[]> {
  const file = 'files/progress-with-shown.json';
  await page.goto(`/${link}`);
  await askQuestion(page, 'who-leads');
  await page.getByTestId('study-skip').click();
  await page.getByTestId('study-next').click();
  await advanceClock(page);
  await page.getByTestId('study-skip').click();
  await page.goto(`/${link}`);
  await (await downloadOf(page, 'study-save')).saveAs(join(folder, file));
  return [
    { kind: 'shown questions', name: 'a file', link, file },
    { kind: 'shown questions', name: 'the storage', link, stored: await readStorage(page) },
  ];
}
