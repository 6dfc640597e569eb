import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { fileId } from '../../src/engine/lessons/file-id';
import { zipLecture } from '../../src/engine/lessons/lecture-zip';
import { samplePdf } from '../../src/features/course/ui/pdf/pdf-fixture';
import { keepLecture, type Made } from './make-lectures';
import { readStorage } from './page';
import { beginClass } from './screens';
import type { Visit } from './with-page';

export const zippedLecture = 'files/pdf-lecture.zip';
const pdf = 'files/slides.pdf';
const title = 'Week 8';

/** Only the PDF has these words. */
const onFirstPage = 'Point 1 matters.';

const lectureWith = (pdfId: string): string => `---
version: 2
title: ${title}
pdf: ${pdfId}
---

## slide: Elections

<!-- Ask the last row. -->

~~~stage
page 1
~~~

## predict: Who leads?

~~~stage
show messages
open {servers: 3}
until settled
from here
ask
answer 2
~~~

> All logs are equal.

- S1
- S3

> The largest id wins.

## slide:

~~~stage
page 3
~~~
`;

/** A lecture with pages of a PDF around a vote with a premise, and a class that follows it. */
export function makePdfLecture(visit: Visit, folder: string): Promise<readonly Made[]> {
  const slides = samplePdf({ pages: 3, noise: 16 });
  writeFileSync(join(folder, pdf), slides);
  return visit(async (page) => {
    await openWithPdf(page, lectureWith(fileId(slides)), slides);
    const lecture = { title, headline: onFirstPage, note: 'All logs are equal.', file: zippedLecture };
    const { link, samples } = await keepLecture(page, lecture, folder);
    return [...samples.map(withPdf), ...(await visit((phone) => followLecture(page, phone, link)))];
  });
}

/** A vote on a page of the PDF, which `folder` must have. */
export function makePdfVote(visit: Visit, folder: string): Promise<readonly Made[]> {
  const slides = readFileSync(join(folder, pdf));
  const lecture = { title: 'Week 11', headline: 'Does it matter?', note: 'Not at all', file: 'files/pdf-vote.zip' };
  const head = `---\nversion: 2\ntitle: ${lecture.title}\npdf: ${fileId(slides)}\n---\n`;
  const vote = `## predict: ${lecture.headline}\n\n~~~stage\npage 2\nanswer 2\n~~~\n\n- ${lecture.note}\n- Yes\n`;
  return visit(async (page) => {
    await openWithPdf(page, head + vote, slides);
    return (await keepLecture(page, lecture, folder)).samples.map(withPdf);
  });
}

const withPdf = (sample: Made): Made => (sample.kind === 'lecture link' ? { ...sample, pdf } : sample);

async function openWithPdf(page: Page, text: string, slides: Uint8Array): Promise<void> {
  const buffer = Buffer.from(zipLecture(text, slides));
  await page.goto('/#teach');
  await page.getByTestId('lecture-open').setInputFiles({ name: 'mine.zip', mimeType: 'application/zip', buffer });
  await page.locator('[data-testid=pdf-page][data-state=drawn]').first().waitFor();
}

/** A phone answers wrongly, and follows to the next page. Then both browsers leave, while the class still runs. */
async function followLecture(projector: Page, phone: Page, lecture: string): Promise<readonly Made[]> {
  await projector.goto('/#class');
  const room = (await beginClass(projector)).search;
  const code = await projector.getByTestId('class-code').innerText();
  await projector.goto(`/${lecture}&stop=2`);
  await projector.getByTestId('lesson-present').dispatchEvent('click');
  await projector.getByTestId('qr-code').waitFor();
  await phone.goto(`/${room}`);
  await projector.keyboard.press('PageDown');
  await phone.getByTestId('class-option').first().click();
  const stages = [
    phone.locator('[data-testid=class-standing][data-standing=counted]'),
    projector.getByTestId('class-votes'),
    projector.getByText('The largest id wins.'),
  ];
  for (const shown of stages) {
    await shown.first().waitFor();
    await projector.keyboard.press('PageDown');
  }
  await phone.getByTestId('class-page').waitFor();
  const name = 'at a page of a PDF';
  return [
    { kind: 'running class', name, stored: await readStorage(projector), link: '#class', words: [code] },
    { kind: 'seat', name, stored: await readStorage(phone), link: room, words: [code] },
  ];
}
