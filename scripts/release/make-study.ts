import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { askQuestion } from '../ask-question';
import { downloadOf, gradeRows, questionMarks, readStorage } from './page';
import { advanceClock } from './repeatable-page';
import type { StudySample } from './samples';
import type { Visit } from './with-page';

const title = 'Week 3 第三周';

/** The assignment, then the answers of two students. */
export const classFiles = ['files/assignment.json', 'files/answers-a.json', 'files/answers-b.json'] as const;
const progressFile = 'files/progress.json';

/** Explains a question, and then answers it rightly without opening its key points. */
async function skipPoints(page: Page, folder: string): Promise<readonly StudySample[]> {
  const file = 'files/progress-with-skipped-points.json';
  await page.goto('/#practise=all');
  // Seed 1 of the question.
  await page.evaluate('Math.random = () => 1.5e-6');
  for (const explains of [true, false]) {
    await advanceClock(page);
    await askQuestion(page, 'who-leads');
    await page.getByTestId('stage').locator('[data-process=S3]').click();
    await page.getByRole('button', { name: /larger ids are behind/ }).click();
    if (explains) {
      await page.getByTestId('study-points').click();
      for (const point of [0, 1, 2]) await page.getByRole('checkbox').nth(point).check();
    }
    await page.getByTestId('study-next').click();
  }
  await (await downloadOf(page, 'study-save')).saveAs(join(folder, file));
  const marks = { 'who-leads': (await questionMarks(page))['who-leads'] ?? '' };
  return [
    { name: 'skipped key points in the storage', stored: await readStorage(page), marks },
    { name: 'a progress file with skipped key points', tab: 'all', files: [file], marks },
  ];
}

/** A teacher makes an assignment, two students answer it, and the teacher grades them. */
export async function makeStudy(visit: Visit, folder: string): Promise<readonly StudySample[]> {
  const save = async (page: Page, button: string, file: string): Promise<void> => {
    const download = await downloadOf(page, button);
    await download.saveAs(join(folder, file));
  };
  const link = await visit(async (page) => {
    await compose(page, 'exercise');
    await save(page, 'study-save', classFiles[0]);
    return new URL(await page.getByTestId('share-assignment').inputValue()).hash;
  });
  const ofStudent = await visit(async (page): Promise<readonly StudySample[]> => {
    await begin(page, link, 'Ann');
    for (let i = 0; i < 2; i++) await answerTask(page, 0);
    const words = [await page.locator('.study-line > span').first().innerText()];
    const halfDone = { name: 'an assignment that is half done', stored: await readStorage(page), link, words };
    await page.goto(`/${link}`);
    await page.getByTestId('study-continue-as').click();
    while (await answerTask(page, 0));
    await save(page, 'study-save-answers', classFiles[1]);
    await page.goto('/#practise=all');
    await save(page, 'study-save', progressFile);
    const marks = Object.fromEntries(Object.entries(await questionMarks(page)).filter(([, mark]) => mark !== 'unseen'));
    return [
      halfDone,
      { name: 'progress in the storage', stored: await readStorage(page), marks },
      { name: 'a progress file', tab: 'all', files: [progressFile], marks },
      ...(await skipPoints(page, folder)),
    ];
  });
  await visit(async (page) => {
    await begin(page, link, '李雷');
    while (await answerTask(page, -1));
    await save(page, 'study-save-answers', classFiles[2]);
  });
  const ofTeacher = await visit(async (page): Promise<readonly StudySample[]> => {
    await openTeacher(page);
    await page.getByTestId('study-open').setInputFiles(classFiles.map((file) => join(folder, file)));
    await page.getByTestId('study-grades').locator('tbody tr').first().waitFor();
    const grades = await gradeRows(page);
    return [
      { name: 'answer files', tab: 'teacher', files: classFiles, grades },
      { name: 'grades in the storage', stored: await readStorage(page), grades },
    ];
  });
  return [{ name: 'an assignment link', link, words: [title] }, ...ofStudent, ...ofTeacher];
}

export async function openTeacher(page: Page): Promise<void> {
  await page.goto('/#homework');
}

/** The first question of each lesson, and a goal in the first run. */
export async function compose(page: Page, kind: 'homework' | 'exercise'): Promise<void> {
  await openTeacher(page);
  await page.locator('.study-teacher input.field').first().fill(title);
  await page.getByTestId(`study-kind-${kind}`).check();
  for (const summary of await page.locator('.study-teacher summary').all()) await summary.click();
  await page.getByTestId('study-goal').fill('Make S4 lead.');
  await page.getByTestId('study-hidden').fill('expect leader S4');
  for (const topic of await page.locator('.study-choice details').all())
    await topic.getByRole('checkbox').first().check();
}

export async function begin(page: Page, link: string, student: string): Promise<void> {
  await page.goto(`/${link}`);
  await page.getByTestId('study-student').fill(student);
  await page.getByTestId('study-begin').click();
}

/** Some options only toggle, so a student gives up after this many. */
const mostChoices = 6;

/** Chooses the option at `position` wherever there are options, and goes on. False at the end of the assignment. */
async function answerTask(page: Page, position: number): Promise<boolean> {
  const button = (name: string) => page.locator(`[data-testid=study-${name}]:enabled:visible`);
  const [end, next, onward, option] = [button('save-answers'), button('next'), button('continue'), button('option')];
  await advanceClock(page);
  for (let clicks = 0; ; clicks++) {
    await end.or(next).or(onward).or(button('skip')).first().waitFor();
    if ((await end.count()) > 0) return false;
    if ((await next.count()) > 0) break;
    if ((await onward.count()) > 0) await onward.click();
    else await (clicks < mostChoices && (await option.count()) > 0 ? option.nth(position) : button('skip')).click();
  }
  await next.click();
  return true;
}
