import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { pressInHeader, showLink } from '../../e2e/ensemble-page';
import { contentsOfHtml } from './html-files';
import { zippedLecture } from './make-pdf-lecture';
import { compose } from './make-study';
import { downloadOf, untilOpened } from './page';
import { withoutBulk } from './page-bulk';
import type { Samples } from './samples';
import type { Visit } from './with-page';

export const savedPage = 'files/saved-run.html';

/** Leads to the button that saves the file. Returns what its reader will see. */
type Offer = (page: Page) => Promise<Pick<Samples['html-files'], 'words' | 'address'>>;

/** The HTML files that the page saves. `folder` must have the files of the course. */
export async function makeSavedPages(visit: Visit, folder: string): Promise<readonly Samples['html-files'][]> {
  const offers: Readonly<Record<string, Offer>> = {
    run: offerRun,
    lesson: offerLesson,
    'lecture with a picture': offerLecture(join(folder, 'files/slides.md'), 'They overlap.'),
    'lecture with a PDF': offerLecture(join(folder, zippedLecture), 'Point 1 matters.'),
    exercise: offerAssignment('exercise'),
    homework: offerAssignment('homework'),
  };
  const samples: Samples['html-files'][] = [];
  for (const [name, offer] of Object.entries(offers))
    await visit(async (page) => {
      const seen = await offer(page);
      const whole = readFileSync(await (await downloadOf(page, 'share-file')).path(), 'utf8');
      const html = withoutBulk(whole);
      if (offer === offerRun) writeFileSync(join(folder, savedPage), html);
      samples.push({ name: `saved ${name}`, html, contents: await contentsOfHtml(whole), ...seen });
    });
  return samples;
}

const offerRun: Offer = async (page) => {
  await page.goto('/#scenario=raft-election');
  await untilOpened(page);
  for (const key of ['End', 'k', 'End']) await page.locator('body').press(key);
  await showLink(page);
  return {};
};

const offerLesson: Offer = async (page) => {
  const address = '#lesson=figure-8';
  await page.goto(`/${address}`);
  await page.getByTestId('lesson').waitFor();
  await pressInHeader(page, 'open-share');
  return { address };
};

function offerLecture(path: string, text: string): Offer {
  return async (page) => {
    await page.goto('/#teach');
    await page.getByTestId('lecture-open').setInputFiles(path);
    await page.getByTestId('lecture-give').click();
    return { words: [text] };
  };
}

function offerAssignment(kind: 'exercise' | 'homework'): Offer {
  return async (page) => {
    await compose(page, kind);
    return { words: [await page.locator('.study-teacher input.field').first().inputValue()] };
  };
}
