import { randomBytes } from 'node:crypto';
import { createWriteStream, statSync } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import type { Page } from '@playwright/test';
import { zipSync } from 'fflate';
import { fileId } from '../../src/engine/lessons/file-id';
import { memoryShelf } from '../../src/engine/storage/memory-shelf';
import { backupLimits, indexName, megabyte, pathOfFile } from '../../src/features/backup/model/backup-format';
import { writeBackup } from '../../src/features/backup/model/write-backup';
import { withHandout } from '../../src/features/homework/model/edit-assignments';
import { homeworkId, homeworkOf } from '../../src/features/homework/model/homework';
import { writeCode } from '../../src/features/homework/model/homework-code';
import { noTeaching } from '../../src/features/homework/model/teaching';
import { readTeaching, writeTeaching } from '../../src/features/homework/model/teaching-shelf';
import { writeLecture } from '../../src/features/lecture/model/lecture-shelf';
import { atMost, detail, type Figure } from '../figures';
import { longestTask } from '../page/longest-task';
import { atRest } from '../page/rest';
import { withBrowser } from '../page/served';
import type { Bench } from './context';

const group = 'all work in one file';
const lectures = 20;
const students = 1000;

/** Opens a term's work in an empty browser, opens it again, saves it, and opens a file that exceeds the limit. */
export async function backupFigures(bench: Bench): Promise<readonly Figure[]> {
  bench.say(group);
  const term = await writeTerm(bench);
  const tooLarge = await writeTooLarge(bench);
  return withBrowser(bench.root, await bench.page(), async (browser) => {
    const page = await browser.page(async (opened) => opened.setDefaultTimeout(300_000), '#teach');
    await page.getByTestId('teach-backup').click();
    await page.getByTestId('backup-save').waitFor();
    const size = `${Math.round(statSync(term).size / megabyte)} MB`;
    const save = async (): Promise<void> => {
      await Promise.all([page.waitForEvent('download'), page.getByTestId('backup-save').click()]);
    };
    return [
      await timed(page, `opening ${size}`, `${students.toLocaleString('en')} submissions`, () => open(page, term)),
      await timed(page, 'opening it again', 'nothing that is new', () => open(page, term)),
      await timed(page, 'saving it', 'is downloading', save),
      await timed(page, 'refusing a file over the limit', 'It has more than', () => open(page, tooLarge)),
    ];
  });
}

async function open(page: Page, file: string): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.getByTestId('backup-open').click()]);
  await chooser.setFiles(file);
}

async function timed(page: Page, name: string, report: string, act: () => Promise<void>): Promise<Figure> {
  await atRest(page);
  let seconds = 0;
  const frozen = await longestTask(page, async () => {
    const start = performance.now();
    await act();
    await page.getByTestId('backup-reports').getByText(report).waitFor();
    seconds = (performance.now() - start) / 1000;
  });
  return {
    group,
    name: `${name}, the longest freeze`,
    value: frozen,
    unit: 'ms',
    goal: atMost(200),
    details: [detail('in all', seconds, 's')],
  };
}

/** Random bytes stand for the PDFs, because no page of them is drawn. */
async function writeTerm({ folder, isQuick }: Bench): Promise<string> {
  const shelf = memoryShelf([]);
  const pdfs = new Map<string, Uint8Array<ArrayBuffer>>();
  for (let week = 1; week <= lectures; week++) {
    const pdf = new Uint8Array(randomBytes((isQuick ? 1 : 5) * megabyte));
    const id = fileId(pdf);
    pdfs.set(id, pdf);
    const slides = Array.from({ length: 40 }, (_, i) => `## slide:\n\n~~~stage\npage ${i + 1}\n~~~\n`);
    const text = `---\nversion: 2\npdf: ${id}\n---\n\n${slides.join('\n')}`;
    writeLecture(shelf, `week${week}`, { title: { en: `Week ${week}` }, text, changedAt: week });
  }
  const homework = homeworkOf({ title: 'Sheet 1', tasks: [{ id: 'who-leads/1' }] });
  const codes = Array.from({ length: students }, (_, i) => ({
    file: 'export.csv',
    line: i + 2,
    code: writeCode({ homework: homeworkId(homework), student: `Student ${i}`, answers: [[]] }),
    beside: `Student ${i}`,
  }));
  const { assignments, versions } = withHandout(noTeaching, 'sheet', homework, 1);
  const graded = Object.entries(versions).map(([key, version]) => [
    key,
    { ...version, homework: { ...version.homework, codes } },
  ]);
  writeTeaching(shelf, readTeaching(shelf), { assignments, versions: Object.fromEntries(graded) });
  const getFile = async (id: string) => pdfs.get(id) ?? null;
  const written = await writeBackup({
    shelf,
    now: 1,
    newId: () => crypto.randomUUID(),
    getFile,
    onProgress: () => undefined,
  });
  if (!written.ok) throw new Error('a term fits into one file');
  const path = `${folder}/term.zip`;
  await pipeline(written.value.zip.stream(), createWriteStream(path));
  return path;
}

async function writeTooLarge({ folder }: Bench): Promise<string> {
  const pdfMegabytes = 90;
  const pdf = new Uint8Array(pdfMegabytes * megabyte);
  const count = Math.ceil(backupLimits.megabytes / pdfMegabytes);
  const files = Array.from({ length: count }, (_, i) => pathOfFile(String(i).repeat(64), false));
  const index = { format: 'ensemble-backup', version: 1, savedAt: 1, files, entries: [] };
  const members = Object.fromEntries(files.map((path) => [path, pdf]));
  const zip = zipSync({ [indexName]: new TextEncoder().encode(JSON.stringify(index)), ...members }, { level: 0 });
  const path = `${folder}/too-large.zip`;
  await pipeline([zip], createWriteStream(path));
  return path;
}
